package dev.covey.dist.lab;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** Publishes releases in a folder, signed with a throwaway GnuPG key by the real packaging script. */
public record ReleaseSigner(Path folder) {
    /** Creates a key and exports it to {@link #keyring}. */
    public static ReleaseSigner create(Path folder) {
        Assumptions.assumeTrue(Files.exists(Path.of("/usr/bin/gpg")), "needs gpg");
        ReleaseSigner signer = new ReleaseSigner(folder);
        signer.run("""
                mkdir -m 700 gpg
                gpg --batch --passphrase '' --quick-generate-key test@example.org ed25519 sign
                gpg --export >release-keys.gpg
                """);
        return signer;
    }

    /** Returns the file with the public key. */
    public Path keyring() {
        return folder.resolve("release-keys.gpg");
    }

    /** Runs a script in the folder, with the key and the functions of {@code tools/package.sh}. */
    public void run(String script) {
        String prelude = """
                cd '%s'; root='%s'; . $root/tools/lib.sh; . $root/tools/package.sh
                export GNUPGHOME=$PWD/gpg COVEY_SIGNING_KEY=test@example.org
                trap 'gpgconf --kill gpg-agent' EXIT
                """.formatted(folder, System.getProperty("covey.root"));
        List<String> command = List.of("bash", "-ec", prelude + script);
        ShellRunner.run(Duration.ofMinutes(5), command).orThrow(command);
    }

    /** Makes the subfolder {@code apt}, whose {@code pool} has packages, a signed repository. */
    public void publishApt(String extraField) {
        run("""
                cd apt; list=main/binary-$(machine)/Packages.gz
                mkdir -p "$(dirname dists/stable/$list)"
                for deb in pool/*.deb; do
                    dpkg-deb --field $deb
                    echo "Filename: $deb"; echo "SHA256: $(sha256sum $deb | cut -c-64)"; echo
                done | gzip >dists/stable/$list
                cd dists/stable
                gpg --clearsign >InRelease <<END
                Suite: stable
                %s
                SHA256:
                 $(sha256sum $list | cut -c-64) $(wc -c <$list) $list
                END
                """.formatted(extraField));
    }
}
