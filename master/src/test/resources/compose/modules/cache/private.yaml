services:
  cache:
    ports: !reset []
