package dev.covey.master.cluster.certificates;

import dev.covey.model.AcmeSettings;
import dev.covey.pki.x509.P256Key;
import java.util.List;
import java.util.function.BiConsumer;

/** Orders a certificate for one name without the store, for a node that is not a master. */
public record StandaloneOrder(AcmeSettings settings, P256Key account, String name) {

    /**
     * Blocks until the certificate is issued, and returns its chain and its key in one PEM text.
     *
     * @param publish receives each challenge's token and the answer that port 80 must give
     */
    public String run(BiConsumer<String, String> publish) throws InterruptedException {
        AcmeClient.Order order = new AcmeClient(settings, account).order(List.of(name));
        order.challenges().forEach(challenge -> publish.accept(challenge.token(), challenge.answer()));
        order.validate();
        AcmeClient.Issued issued = order.fetchCertificate();
        return issued.chain() + issued.key().pem();
    }
}
