# /// script
# requires-python = ">=3.15"
# dependencies = ["kubernetes>=37.0.3"]
# ///
from kubernetes import client, config

config.load_config()
api = client.ApiClient()
core = client.CoreV1Api(api)


def control(operation):
    response = api.rest_client.request("POST", f"{api.configuration.host}/_freshread/{operation}")
    # Otherwise, the test would go on to write to a real cluster.
    if response.status >= 300:
        raise RuntimeError(f"{operation} returned {response.status}: this test needs a FreshRead server")


def names(**options):
    return [item.metadata.name for item in core.list_namespaced_config_map("default", **options).items]


control("freeze")
core.create_namespaced_config_map("default", {"metadata": {"name": "settings"}})
assert "settings" not in names(resource_version="0"), "the cache has it though it stands still"
assert core.read_namespaced_config_map("settings", "default"), "the storage has it"
control("thaw")
assert "settings" in names(), "a consistent list has it"
print("Python: ok")
