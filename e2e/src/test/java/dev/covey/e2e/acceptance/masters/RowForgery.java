package dev.covey.e2e.acceptance.masters;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.lab.LabHost;
import java.util.List;
import java.util.stream.Collectors;

/** Root on a witness writes a row into its etcd, while each master has a receiver for the webhook. */
record RowForgery(TestMachines machines, List<LabHost> masters, LabHost witness) {

    private static final String RECEIVER = """
            python3 -c '
            from http.server import *
            class Receiver(BaseHTTPRequestHandler):
                def do_POST(self):
                    with open("/tmp/received", "ab") as file:
                        file.write(self.rfile.read(int(self.headers["Content-Length"])))
                    self.send_response(204)
                    self.end_headers()
            HTTPServer(("127.0.0.1", 9100), Receiver).serve_forever()'
            """;

    /** Sends etcd a gRPC frame with a PutRequest for the key r/token/x. */
    private static final String FORGE = """
            printf '\\0\\0\\0\\0\\023\\n\\tr/token/x\\022\\006forged' |
              curl -si --http2-prior-knowledge --unix-socket /var/lib/covey/store/sockets/client --data-binary @- \\
                -H 'Content-Type: application/grpc' http://etcd/etcdserverpb.KV/Put | grep -a 'grpc-status: 0'
            """;

    void assertTheAlarmArrives() {
        masters.forEach(master -> master.start("receiver", RECEIVER));
        machines.covey(masters.getFirst(), "webhook create pager --url http://127.0.0.1:9100/ --severity alarm");

        witness.run(FORGE);

        until("the alarm has arrived", () -> received().contains("forged_rows"));
        assertThat(received()).contains("r/token/x");
        machines.covey(masters.getFirst(), "webhook delete pager --yes");
    }

    private String received() {
        return masters.stream()
                .map(master -> master.run("cat /tmp/received || :"))
                .collect(Collectors.joining());
    }
}
