package dev.covey.master.command.trust;

import dev.covey.master.command.Command;
import dev.covey.master.command.Drafted;
import dev.covey.master.command.Expect;
import dev.covey.master.command.Moment;
import dev.covey.master.rows.PublicCertificate;
import dev.covey.model.ClusterStatus;
import dev.covey.model.Kind;
import dev.covey.model.OwnClusterSpec;
import dev.covey.model.Resource;

/**
 * Stores the public certificate that all masters serve. Rejected if ACME was disabled meanwhile.
 */
public record TakeCertificate(PublicCertificate certificate) implements Command {

    @Override
    public Kind kind() {
        return Kind.CLUSTER;
    }

    @Override
    public String verb() {
        return "take-certificate";
    }

    @Override
    public Drafted draft(Moment moment) {
        Resource<OwnClusterSpec, ClusterStatus> cluster = Own.cluster(moment);
        if (cluster.spec().acme().isEmpty()) {
            throw Expect.conflict(
                    "no_acme",
                    "Expected ACME to be enabled for the masters, but it was disabled in the"
                            + " meantime.");
        }
        return Drafted.of(
                moment.draft()
                        .expect(cluster.key().specRow(), cluster.revision())
                        .put(certificate.put()),
                cluster.key(),
                String.join(", ", certificate.names()));
    }
}
