package dev.covey.cli.disks;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.TextFile;
import dev.covey.cli.output.CellFormatter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Where an import finds a Proxmox machine. It only reads. Blocks, and throws {@link CliException}. */
public sealed interface ProxmoxSource {

    /** Reads the configuration. */
    ProxmoxConfig config();

    /** Finds a disk. */
    DiskSource locate(ProxmoxDisk disk);

    /** Throws if the machine is known to run. QEMU's lock on a disk's file shows that too, when it is opened. */
    void requireStopped();

    /**
     * Files on this machine.
     *
     * @param directory has the disks under the names that Proxmox has given them
     * @param disks other files, by settings such as {@code scsi0}
     */
    record LocalFiles(Path file, Path directory, Map<String, Path> disks) implements ProxmoxSource {
        @Override
        public ProxmoxConfig config() {
            return ProxmoxConfig.parse(TextFile.read(file));
        }

        @Override
        public DiskSource locate(ProxmoxDisk disk) {
            DiskSource found = find(disk);
            if (found.bytes() < disk.bytes()) {
                throw DiskSource.incomplete(
                        Path.of(found.path()),
                        "it is smaller than the size of %s in the configuration".formatted(disk.key()));
            }
            return found;
        }

        private DiskSource find(ProxmoxDisk disk) {
            if (disks.containsKey(disk.key())) {
                Path given = disks.get(disk.key());
                return DiskSource.local(given, Optional.of(disk.format()).filter(_ -> given.endsWith(disk.fileName())));
            }
            // A configuration is untrusted, so it may name only what looks like one of Proxmox's disks.
            Optional<Path> own = Optional.of(disk.fileName())
                    .filter(name -> name.matches("(vm|base)-\\d+-[\\w.-]+"))
                    .map(directory::resolve);
            return own.filter(LocalFiles::isOwnDisk)
                    .map(path -> DiskSource.local(path, Optional.of(disk.format())))
                    .or(() -> Stream.concat(
                                    own.stream()
                                            .flatMap(path -> Stream.of(".raw", ".qcow2", ".vmdk")
                                                    .map(ending -> Path.of(path + ending))),
                                    Stream.of(directory.resolve(
                                            "disk-drive-%s.raw".formatted(disk.key())))) // of 'vma extract'
                            .filter(LocalFiles::isOwnDisk)
                            .findFirst()
                            .map(path -> DiskSource.local(path, Optional.empty())))
                    .orElseThrow(() -> new CliException(
                            ExitCode.USAGE,
                            "The disk %s is not in %s, or is a link. Name its file with --disk %s=FILE."
                                    .formatted(CellFormatter.safe(disk.fileName()), directory, disk.key())));
        }

        /** A link that has come with the configuration could name any file. LVM and ZFS make theirs in /dev. */
        private static boolean isOwnDisk(Path path) {
            boolean device =
                    path.normalize().startsWith("/dev") && !path.normalize().startsWith("/dev/shm");
            return device ? Files.exists(path) : Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
        }

        @Override
        public void requireStopped() {}
    }

    /** A Proxmox host. The base image of a linked clone is read too. */
    record RemoteHost(SourceHost host, int machine) implements ProxmoxSource {
        @Override
        public ProxmoxConfig config() {
            return ProxmoxConfig.parse(host.output("cat", "/etc/pve/qemu-server/%d.conf".formatted(machine)));
        }

        @Override
        public DiskSource locate(ProxmoxDisk disk) {
            return DiskSource.remote(host, host.output("pvesm", "path", disk.volume()), disk.format());
        }

        @Override
        public void requireStopped() {
            String status = host.output("qm", "status", String.valueOf(machine));
            if (!status.equals("status: stopped")) {
                throw new CliException(
                        ExitCode.CONFLICT,
                        "Machine %1$d is not stopped (%2$s), so a copy of its disks would be damaged. Run 'qm shutdown %1$d' there first."
                                .formatted(machine, CellFormatter.safe(status)));
            }
        }
    }
}
