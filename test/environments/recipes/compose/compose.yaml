# Tests in one container, their cluster in another:
#   docker compose up --build --exit-code-from tests
services:
  cluster:
    build: ../../../..
    read_only: true
    # It comes from another machine who comes from another container, and asks for it by the service's name.
    command: serve --bind 0.0.0.0 --host-name cluster --control-from anyone --load /objects.yaml
    volumes: ['./objects.yaml:/objects.yaml:ro']
  tests:
    image: node:24-slim
    depends_on: { cluster: { condition: service_healthy } }
    environment: { FRESHREAD_URL: 'http://cluster:8001' }
    volumes: ['./cluster.test.js:/cluster.test.js:ro']
    command: node --test /cluster.test.js
