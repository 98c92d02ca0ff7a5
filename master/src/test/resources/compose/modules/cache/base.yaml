services:
  cache:
    image: valkey:${CACHE_TAG}
    ports: ["6379:6379"]
    volumes: ["./state:/state"]
