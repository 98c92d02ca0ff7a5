package dev.covey.master.elastic.openstack;

import dev.covey.model.elastic.CloudSpec;

/**
 * The credentials for an OpenStack project. Prints without the secret.
 *
 * @param authUrl URL of Keystone, with or without {@code /v3}
 * @param region empty if the cloud has only one
 * @param user a user's name, or the id of an application credential: then {@code domain} and {@code project} are empty.
 *     Heat accepts an application credential only in clouds that allow it to be unrestricted and to create trusts.
 * @param domain the name of the domain that user and project are both in; {@code default} in any case is the one with
 *     that id
 * @param project its name
 * @param secret the password, or the application credential's secret
 * @param authorities the trusted CA certificates in PEM; empty for the JDK's trust store
 */
public record CloudCredentials(
        String authUrl, String region, String user, String domain, String project, String secret, String authorities) {

    /** Returns the credentials of a registered cloud. */
    public static CloudCredentials of(CloudSpec cloud, String secret) {
        return new CloudCredentials(
                cloud.authUrl(),
                cloud.region(),
                cloud.account().user(),
                cloud.account().domain(),
                cloud.account().project(),
                secret,
                cloud.authorities());
    }

    /** Returns whether this is an application credential, which implies its project. */
    boolean byApplicationCredential() {
        return domain.isEmpty() && project.isEmpty();
    }

    @Override
    public String toString() {
        return "Login[" + authUrl + ", " + region + ", " + user + ", " + project + "]";
    }
}
