# Compose files for ComposeParityTest. Each has a service "app", in which x-probe runs.
# x-shows is a part of its output under Compose. x-stop names a service that is stopped before.
# "*box" stands for an image with BusyBox whose container sleeps.
--- # defaults
services:
  app: {<<: *box}
x-probe: id; pwd; umask; cat /proc/1/cmdline; grep CapEff /proc/1/status; env | grep -E 'HOME|PATH'
x-shows: uid=0
--- # variables
services:
  app:
    <<: *box
    environment:
      V_FROM_DOTENV: ${NAME}
      V_DEFAULT: ${UNSET:-fallback}
      V_EMPTY: ""
      V_DOLLAR: a$$b
      V_NUMBER: 8080
      V_LINES: "one\ntwo"
      V_UNICODE: grüße ✓
      FROM_IMAGE: replaced
x-probe: env | grep -aE '^(V_|FROM_|two)' | sort
x-shows: V_DOLLAR=a$b
--- # variable-list
services:
  app:
    <<: *box
    environment: [NAME, UNSET, V_EQUALS=a=b, "V_SPACE= x ", v.dotted=1]
x-probe: tr '\0' '\n' </proc/1/environ | grep -E '^(NAME|UNSET|V_|v\.)' | sort | cat -A
x-shows: NAME=world
--- # env-file
services:
  app: {<<: *box, env_file: [first.env, second.env], environment: {V_C: inline}}
x-probe: env | grep ^V_ | sort
x-shows: V_B=second
--- # command
services:
  app: {<<: *box, command: "sh -c 'echo \"$$0|$$1\" >/tmp/seen; exec sleep 999' \"two words\" x"}
x-probe: cat /tmp/seen
x-shows: two words|x
--- # entrypoint
services:
  app:
    <<: *box
    entrypoint: [sh, -c, 'echo "$$@" >/tmp/seen; exec sleep 999', first]
    command: [a, b c]
    working_dir: /made/here
x-probe: cat /tmp/seen; readlink /proc/1/cwd; pwd
x-shows: /made/here
--- # user-name
services:
  app: {<<: *box, user: app}
x-probe: grep -E '^(Uid|Gid|CapEff)' /proc/1/status; tr '\0' '\n' </proc/1/environ | grep HOME; id -u
x-shows: HOME=/home/app
--- # user-number
services:
  app: {<<: *box, user: "1234:5678"}
x-probe: id; grep -E '^(Uid|Gid)' /proc/1/status; touch /etc/denied
x-shows: uid=1234
--- # volume-owner
services:
  app: {<<: *box, user: app, volumes: ["seeded:/var/seeded", "fresh:/fresh"]}
volumes: {seeded: {}, fresh: {}}
x-probe: stat -c '%n %u:%g %a' /var/seeded /var/seeded/*; ls -A /fresh /var/seeded; touch /var/seeded/file
x-shows: /var/seeded/file 1000:1001
--- # shared-volume
services:
  writer: {<<: *box, command: sh -c 'echo hello >/data/note; exec sleep 999', volumes: ["data:/data"]}
  app: {<<: *box, volumes: ["data:/data:ro"]}
volumes: {data: {}}
x-probe: cat /data/note; touch /data/other
x-shows: hello
--- # folders
services:
  app: {<<: *box, volumes: ["./pages:/www:ro", "./uploads:/uploads", "./first.env:/etc/app.conf"]}
x-probe: cat /www/* /etc/app.conf; stat -c '%n %u:%g %a' /uploads /uploads/*; touch /www/a /uploads/logo
x-shows: /uploads/logo 1000:1001 640
--- # read-only
services:
  app: {<<: *box, read_only: true, tmpfs: ["/scratch:size=2m"], shm_size: 96m}
x-probe: touch /a /scratch/a; df -k /scratch /dev/shm | awk '{ print $2, $6 }'
x-shows: 98304 /dev/shm
--- # secret
services:
  app: {<<: *box, secrets: [token, {source: token, target: other}]}
secrets: {token: {file: ./second.env}}
x-probe: cat /run/secrets/token /run/secrets/other
x-shows: V_B=second
--- # no-limits
services:
  app: {<<: *box}
x-probe: >
  cd /sys/fs/cgroup; cat memory/memory.limit_in_bytes cpu/cpu.cfs_quota_us; df -k /dev/shm | grep -o 6....;
  dd if=/dev/zero of=/dev/null bs=700M count=1 2>/dev/null; echo filled $?
x-shows: filled 0
--- # limits
services:
  app: {<<: *box, mem_limit: 100m, cpus: 0.5, pids_limit: 77}
x-probe: cd /sys/fs/cgroup; cat memory/memory.limit_in_bytes cpu/cpu.cfs_quota_us pids/pids.max
x-shows: "104857600"
--- # deploy-limits
services:
  app: {<<: *box, deploy: {resources: {limits: {memory: 48M}, reservations: {memory: 16M}}}}
x-probe: >
  cd /sys/fs/cgroup; cat memory/memory.limit_in_bytes cpu/cpu.cfs_quota_us
x-shows: "50331648"
--- # ulimits
services:
  app: {<<: *box, ulimits: {nproc: 3000, nofile: {soft: 1000, hard: 2000}}}
x-probe: grep 'open files' /proc/1/limits
x-shows: "2000"
--- # capabilities
services:
  app: {<<: *box, cap_drop: [ALL], cap_add: [CHOWN, NET_BIND_SERVICE]}
x-probe: grep CapEff /proc/1/status
x-shows: "0000000000000401"
--- # names
services:
  db:
    <<: *box
    command: httpd -f -h /var/seeded
    container_name: the-database
    networks: {default: {aliases: [store]}}
  app: {<<: *box, hostname: front-desk}
x-probe: >
  hostname;
  for name in db store the-database; do echo $name $(timeout 3 wget -qO- $name/file); done
x-shows: the-database seed
--- # extra-hosts
services:
  db: {<<: *box, command: httpd -f -h /var/seeded}
  app: {<<: *box, extra_hosts: ["printer:10.9.9.9", "six:2001:db8::7"]}
x-probe: awk '/printer|six/ { print $1, $2 }' /etc/hosts; timeout 3 wget -qO- db/file
x-shows: "10.9.9.9 printer\n2001:db8::7 six\nseed"
--- # groups
services:
  app: {<<: *box, user: "1234:5678", group_add: [media, "777"]}
x-probe: grep Groups /proc/1/status | grep -ow '44\|777'
x-shows: "44\n777"
--- # networks
services:
  db: {<<: *box, command: httpd -f -h /var/seeded, networks: [back]}
  api: {<<: *box, command: httpd -f -h /var/seeded, networks: [back, front]}
  app: {<<: *box, networks: [front]}
networks: {front: {}, back: {}}
x-probe: for name in api db; do echo $name $(timeout 2 wget -qO- $name/file); done 2>/dev/null
x-shows: api seed
--- # default-signal
services:
  worker:
    image: localhost:5000/box
    command: sh -c 'for s in TERM INT; do trap "echo $$s >>/data/log; exit" $$s; done; sleep 999 & wait'
    volumes: ["data:/data"]
  app: {<<: *box, volumes: ["data:/data"]}
volumes: {data: {}}
x-stop: worker
x-probe: cat /data/log
x-shows: TERM
--- # stop-signal
services:
  worker:
    <<: *box
    command: sh -c 'trap "sleep 1; echo USR1 >>/data/log; exit" USR1; sleep 999 & wait'
    stop_signal: SIGUSR1
    stop_grace_period: 20s
    volumes: ["data:/data"]
  app: {<<: *box, volumes: ["data:/data"]}
volumes: {data: {}}
x-stop: worker
x-probe: cat /data/log
x-shows: USR1
--- # init
services:
  app: {<<: *box, init: true}
x-probe: grep -c sleep /proc/1/comm; pidof sleep | wc -w
x-shows: "0\n1"
--- # restarts
x-ending: &ending
  <<: *box
  command: >
    sh -c 'cd /data; echo >>$$ME; [ $$(wc -l <$$ME) = 1 ] || exec sleep 999;
    until [ -e go ]; do sleep 0.2; done; exit $$CODE'
  volumes: ["data:/data"]
services:
  app: {<<: *box, volumes: ["data:/data"]}
  never: {<<: *ending, restart: "no", environment: {ME: never, CODE: 1}}
  failed: {<<: *ending, restart: on-failure, environment: {ME: failed, CODE: 1}}
  done: {<<: *ending, restart: on-failure, environment: {ME: done, CODE: 0}}
  always: {<<: *ending, restart: always, environment: {ME: always, CODE: 0}}
volumes: {data: {}}
x-probe: touch /data/go; sleep 3; cd /data; wc -l always done failed never
x-shows: 6 total
--- # completed
services:
  migrate: {<<: *box, command: sh -c 'sleep 1; echo migrated >/data/state', volumes: ["data:/data"]}
  app:
    <<: *box
    command: sh -c 'cat /data/state >/tmp/seen; exec sleep 999'
    volumes: ["data:/data"]
    depends_on: {migrate: {condition: service_completed_successfully}}
volumes: {data: {}}
x-probe: cat /tmp/seen
x-shows: migrated
