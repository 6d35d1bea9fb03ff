# Adds a local mixnet and a client to tools/docker/server/compose.yml, for server.ts.
services:
  mixnet:
    image: ${ROOKERY_IMAGE}
    pull_policy: never
    init: true
    command: [rookery-cluster, mixnet, --host=0.0.0.0, --gateways=1, --mixes=1, --mean-delay-ms=0]

  # A user's machine. It reaches Caddy under the server's domain, and trusts the root certificate of Caddy's own CA.
  client:
    image: ${ROOKERY_IMAGE}
    pull_policy: never
    init: true
    command: [sleep, infinity]
    depends_on:
      setup: { condition: service_completed_successfully }
    environment:
      ROOKERY_MIXNET: local
      ROOKERY_MIXNET_API: ${ROOKERY_NODE_MIXNET_API}
      ROOKERY_PASSPHRASE_FILE: /passphrase
    networks: [default, public]
    # The path is relative to the server's Compose file.
    volumes: ["certificates:/certificates:ro", "../passphrase.example:/passphrase:ro"]

  caddy:
    networks:
      public: { aliases: ["${ROOKERY_DOMAIN}"] }
