# Tests in one container, their cluster in another:
#   docker compose up --build --exit-code-from tests
services:
  cluster:
    build: ../../../..
    read_only: true
    # The tests connect from another container, which counts as a remote machine, and use the service name as the host.
    command: serve --bind 0.0.0.0 --host-name cluster --control-from anyone --load /objects.yaml
    volumes: ['./objects.yaml:/objects.yaml:ro']
  tests:
    image: node:26-slim
    depends_on: { cluster: { condition: service_healthy } }
    environment: { FRESHREAD_URL: 'http://cluster:8001' }
    volumes: ['./cluster.test.js:/cluster.test.js:ro']
    command: node --test /cluster.test.js
