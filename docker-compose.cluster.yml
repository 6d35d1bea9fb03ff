# A mixnet, four nodes that keep one name space, a chat page for your browser, and a client, on one machine:
#
#   docker compose -f docker-compose.cluster.yml up
#
# Needs nothing else; .env.example has what can be set. docs/local-cluster.md, "In containers", shows how to use it, where
# the data is, and how to back it up.
name: rookery

x-program: &program
  image: ${ROOKERY_IMAGE:-rookery}
  init: true
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  logging: &logging
    driver: json-file
    options: { max-size: 10m, max-file: "3" }

# No node waits for another: whoever is there begins. `genesis` and the mixnet come first.
x-node: &node
  <<: *program
  # Data is one line of JSON, written when the node is ready; logs go to stderr, to `docker compose logs`.
  # Meanwhile it adds the mixes and gateways to its nym-api: it is ready only with them.
  command:
    - sh
    - -c
    - |
      ports() { sed 's/.*"nymNodes"//' /invites/mixnet | grep -oE ':[0-9]+"' | tr -d '"' | sed s/^/mixnet/; }
      until rookery-node mixnet add $$(ports) >/dev/null 2>&1; do sleep 2; done &
      export ROOKERY_NODE_MIXNET_API="http://$$HOSTNAME:8000/api,$$ROOKERY_NODE_MIXNET_API"
      exec rookery-node start --json > "/invites/$$HOSTNAME.json"
  restart: unless-stopped
  # Node stops within seconds; one that is cut off in the middle of a write loses nothing either.
  stop_grace_period: 30s
  depends_on:
    genesis: { condition: service_completed_successfully }
    mixnet: { condition: service_healthy }
  secrets: [node-passphrase]
  # Not whether the process lives, but whether the mixnet is connected and other members were heard a moment ago.
  healthcheck:
    test: [CMD, rookery-node, health]
    interval: 10s
    timeout: 30s
    retries: 3
    start_period: 120s

x-node-environment: &node-environment
  ROOKERY_NODE_DATA: /var/lib/rookery
  ROOKERY_NODE_PASSPHRASE_FILE: /run/secrets/node-passphrase
  ROOKERY_NODE_MIXNET: local
  # Every node is a nym-api of the mixnet, so any of them may fail.
  ROOKERY_NODE_SERVE_NYM_API: 0.0.0.0:8000
  ROOKERY_NODE_MIXNET_API: &mixnet-api http://node-1:8000/api,http://node-2:8000/api,http://node-3:8000/api,http://node-4:8000/api
  ROOKERY_NODE_LISTEN: /ip4/0.0.0.0/tcp/7470
  ROOKERY_NODE_LOG_LEVEL: ${ROOKERY_LOG_LEVEL:-info}

services:
  # Mixes and gateways. For programs outside of containers, port 8900 hands on what the nodes answer as nym-api, with the
  # published address in it. Gateways have the same ports inside and outside, since the API tells them to both.
  mixnet:
    <<: *program
    build:
      context: .
      args:
        NODE_IMAGE: ${NODE_IMAGE:-node:26-bookworm-slim}
        NPM_REGISTRY: ${NPM_REGISTRY:-}
    command:
      - sh
      - -c
      - >-
        exec rookery-cluster mixnet --host=0.0.0.0 --api-port=8900 --gateway-port=8901 --gateways=2
        --data=/var/lib/rookery --nym-api $$(echo "$$NYM_APIS" | tr , ' ') --json > /invites/mixnet
    environment:
      NYM_APIS: *mixnet-api
    restart: unless-stopped
    volumes: ["mixnet:/var/lib/rookery", "invites:/invites"]
    ports:
      - "${ROOKERY_PUBLISH_ADDRESS:-127.0.0.1}:8900-8902:8900-8902"
    healthcheck:
      test:
        - CMD
        - node
        - --eval
        - "fetch('http://127.0.0.1:8900/counters').then(({ ok }) => process.exit(ok ? 0 : 1))"
      interval: 5s
      timeout: 10s
      retries: 6

  # Makes the keys of all nodes and the manifest that founds the federation; once there, it changes nothing.
  genesis:
    <<: *program
    command:
      - rookery-cluster
      - genesis
      - --data=/cluster
      - --nodes=4
      - --address
      - /dns4/node-1/tcp/7470
      - /dns4/node-2/tcp/7470
      - /dns4/node-3/tcp/7470
      - /dns4/node-4/tcp/7470
      - --passphrase-file=/run/secrets/node-passphrase
    network_mode: none
    depends_on:
      # Its service builds the image that all share.
      mixnet: { condition: service_started }
    secrets: [node-passphrase]
    volumes:
      - federation:/cluster
      - node-1:/cluster/node-1
      - node-2:/cluster/node-2
      - node-3:/cluster/node-3
      - node-4:/cluster/node-4

  # With the dashboard of the whole federation, at port 7481 of the machine. docs/run-a-node.md, "Dashboard"
  node-1:
    <<: *node
    hostname: node-1
    environment:
      <<: *node-environment
      ROOKERY_NODE_ANNOUNCE: /dns4/node-1/tcp/7470
      ROOKERY_NODE_HTTP: 0.0.0.0:7481
      ROOKERY_NODE_HTTP_TOKEN_FILE: /run/secrets/dashboard-token
    volumes: ["node-1:/var/lib/rookery", "invites:/invites"]
    secrets: [node-passphrase, dashboard-token]
    ports:
      - "${ROOKERY_PUBLISH_ADDRESS:-127.0.0.1}:7481:7481"
  node-2:
    <<: *node
    hostname: node-2
    environment: { <<: *node-environment, ROOKERY_NODE_ANNOUNCE: /dns4/node-2/tcp/7470 }
    volumes: ["node-2:/var/lib/rookery", "invites:/invites"]
  node-3:
    <<: *node
    hostname: node-3
    environment: { <<: *node-environment, ROOKERY_NODE_ANNOUNCE: /dns4/node-3/tcp/7470 }
    volumes: ["node-3:/var/lib/rookery", "invites:/invites"]
  node-4:
    <<: *node
    hostname: node-4
    environment: { <<: *node-environment, ROOKERY_NODE_ANNOUNCE: /dns4/node-4/tcp/7470 }
    volumes: ["node-4:/var/lib/rookery", "invites:/invites"]

  # The chat page, at port 7480 of the machine. Browsers are outside of the containers, and find the published mixnet.
  web:
    <<: *program
    # An invite is found in whatever it stands in, here in the ready line of a node.
    command:
      - sh
      - -c
      - |
        until grep --quiet rookery: /invites/*.json; do sleep 1; done 2>/dev/null
        exec rookery web --host 0.0.0.0 --invite "$$(cat /invites/*.json)"
    restart: unless-stopped
    depends_on:
      # Its service builds the image that all share.
      mixnet: { condition: service_started }
    environment:
      ROOKERY_MIXNET: local
      ROOKERY_MIXNET_API: http://${ROOKERY_PUBLISH_ADDRESS:-127.0.0.1}:8900/api
    volumes: ["invites:/invites:ro"]
    ports:
      - "${ROOKERY_PUBLISH_ADDRESS:-127.0.0.1}:7480:7480"

  # docker compose -f docker-compose.cluster.yml run --rm client [register-and-look-up NAME [NODE [NODE]] | rookery …]
  client:
    <<: *program
    profiles: [client]
    command: [register-and-look-up]
    depends_on:
      mixnet: { condition: service_healthy }
    environment:
      ROOKERY_MIXNET: local
      ROOKERY_MIXNET_API: *mixnet-api
      ROOKERY_PASSPHRASE_FILE: /run/secrets/client-passphrase
    secrets: [client-passphrase]
    volumes: ["client:/home/node/.rookery", "invites:/invites:ro"]

# Keys are encrypted under the first line of these files. Readable for the user `node` (id 1000) of the containers.
secrets:
  node-passphrase: { file: "${ROOKERY_CLUSTER_PASSPHRASE_FILE:-tools/docker/passphrase.example}" }
  dashboard-token: { file: "${ROOKERY_DASHBOARD_TOKEN_FILE:-tools/docker/dashboard-token.example}" }
  client-passphrase: { file: "${ROOKERY_CLIENT_PASSPHRASE_FILE:-tools/docker/passphrase.example}" }

volumes:
  mixnet: {}
  federation: {}
  invites: {}
  node-1: {}
  node-2: {}
  node-3: {}
  node-4: {}
  client: {}
