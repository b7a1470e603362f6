import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapList;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.util.Config;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

void main() throws Exception {
  ApiClient client = Config.defaultClient();
  CoreV1Api core = new CoreV1Api(client);

  control(client, "freeze");
  V1ConfigMap settings = new V1ConfigMap().metadata(new V1ObjectMeta().name("settings"));
  core.createNamespacedConfigMap("default", settings).execute();
  V1ConfigMapList cached = core.listNamespacedConfigMap("default").resourceVersion("0").execute();
  expect(!has(cached), "the cache has it though it stands still");
  core.readNamespacedConfigMap("settings", "default").execute();
  control(client, "thaw");
  expect(has(core.listNamespacedConfigMap("default").execute()), "a consistent list has it");
  IO.println("Java: ok");
  System.exit(0);
}

void control(ApiClient client, String operation) throws IOException {
  String url = client.getBasePath() + "/_freshread/" + operation;
  Request request = new Request.Builder().url(url).post(RequestBody.create(new byte[0])).build();
  try (Response response = client.getHttpClient().newCall(request).execute()) {
    // Otherwise, the test would go on to write to a real cluster.
    expect(response.isSuccessful(), operation + " returned " + response.code() + ": this test needs a FreshRead server");
  }
}

boolean has(V1ConfigMapList list) {
  return list.getItems().stream().anyMatch(item -> "settings".equals(item.getMetadata().getName()));
}

void expect(boolean ok, String what) {
  if (!ok) throw new AssertionError("check failed: " + what);
}
