# Secures docker-compose.yml with the keys and users in keys/keys.yaml, and with your own database password:
# docker compose -f docker-compose.yml -f compose.keys.yml up --build
services:
  postgres:
    environment:
      POSTGRES_PASSWORD: &password ${POSTGRES_PASSWORD:?set it in .env}

  polyqueue:
    environment:
      POLYQUEUE_DATABASE_PASSWORD: *password
      POLYQUEUE_KEYS_FILE: /etc/polyqueue/keys/keys.yaml
      POLYQUEUE_TEST_TOOLS: "false"
    volumes:
      # The directory, because a mounted file keeps its old content when an editor replaces it
      - ./keys:/etc/polyqueue/keys:ro
