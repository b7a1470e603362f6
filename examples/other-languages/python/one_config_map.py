# /// script
# requires-python = ">=3.15"
# dependencies = ["kubernetes>=37.0.3"]
# ///
"""Sees to it that there is one ConfigMap with a label. Told to `check`, it fails when there is not."""

import sys

from kubernetes import client, config

config.load_config()
core = client.CoreV1Api()
mode = " ".join(sys.argv[1:])
if mode not in ("naive", "careful", "check"):
    sys.exit(f"Expected naive, careful or check, got {mode!r}")


def found(**options):
    return core.list_namespaced_config_map("default", label_selector="app=web", **options).items


if mode == "check":
    sys.exit(len(found()) != 1)
# From the cache, as informers read: it may have missed what this program wrote the last time.
if not found(resource_version="0"):
    name = {"generateName": "web-"} if mode == "naive" else {"name": "web"}
    try:
        core.create_namespaced_config_map("default", {"metadata": {**name, "labels": {"app": "web"}}})
    except client.ApiException as error:
        if error.status != 409:
            raise
