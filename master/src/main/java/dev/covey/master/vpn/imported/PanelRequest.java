package dev.covey.master.vpn.imported;

import dev.covey.master.platform.kinds.RequestOption;
import dev.covey.model.FieldChecks;
import dev.covey.model.ValueFormat;
import dev.covey.model.vpn.PanelSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The request to create or update a panel. Absent fields keep their value.
 *
 * @param name Its name; required for a new panel.
 * @param labels Labels to set; null removes one.
 * @param software The program that issued the subscription URLs; required for a new panel.
 * @param enabled Whether nodes serve the imported subscription URLs. They free the ports if not.
 * @param urls An imported subscription URL without the token, such as https://panel.example.org:8000/sub.
 * @param nodes A node that serves the imported subscription URLs. Default: the masters, and the nodes that a URL names.
 * @param signingSecrets Up to eight secrets with which the panel signed tokens. They are never returned.
 * @param certificate The certificate of the URLs' hosts, in PEM; empty to present each node's own.
 * @param privateKey The certificate's key, in PEM.
 */
public record PanelRequest(
        Optional<String> name,
        Map<String, Optional<String>> labels,
        @RequestOption(required = true) Optional<PanelSpec.Software> software,
        @RequestOption Optional<Boolean> enabled,
        @RequestOption(name = "--link-url", label = "URL") Optional<List<String>> urls,
        @RequestOption(name = "--node", label = "NODE") Optional<List<String>> nodes,
        Optional<List<String>> signingSecrets,

        @RequestOption(name = "--cert", format = ValueFormat.FILE)
        Optional<String> certificate,

        @RequestOption(name = "--key", format = ValueFormat.FILE)
        Optional<String> privateKey) {
    public PanelRequest {
        List<String> secrets = signingSecrets.orElse(List.of());
        FieldChecks.require(
                secrets.size() <= 8 && secrets.stream().allMatch(secret -> secret.matches(".{1,1024}")),
                "signingSecrets",
                "must be at most eight lines of 1 to 1,024 characters.");
        FieldChecks.require(
                certificate.orElse("").isEmpty() == privateKey.orElse("").isEmpty(),
                "privateKey",
                "must be given together with the certificate.");
    }

    @Override
    public String toString() {
        return "PanelRequest[redacted]";
    }
}
