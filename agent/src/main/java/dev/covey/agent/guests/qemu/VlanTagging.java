package dev.covey.agent.guests.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.NetworkDevice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Makes a tap device an access port of one VLAN (decision 129). Two filters of tc-bpf(8) tag what the guest sends, and
 * untag what it may receive. They work in any bridge, whether it filters VLANs or not. Blocks.
 *
 * @param vlan the VLAN id; 0 if the device needs no filters
 */
record VlanTagging(HostPrograms programs, NetworkDevice device, int vlan) {

    // Opcodes (RFC 9669).
    private static final int LOAD_WORD = 0x61;
    private static final int SET = 0xb7;
    private static final int AND = 0x57;
    private static final int SKIP_IF_EQUAL = 0x15;
    private static final int SKIP_UNLESS_EQUAL = 0x55;
    private static final int CALL = 0x85;
    private static final int EXIT = 0x95;

    // Offsets in struct __sk_buff, and numbers of helpers (linux/bpf.h).
    private static final int VLAN_PRESENT = 20;
    private static final int VLAN_TCI = 24;
    private static final int SKB_VLAN_PUSH = 18;
    private static final int SKB_VLAN_POP = 19;

    private static final int ETHERTYPE_IN_NETWORK_ORDER = 0x0081;
    private static final int VLAN_ID_MASK = 0xfff;
    private static final int TC_ACT_SHOT = 2;

    private static final List<String> DIRECTIONS = List.of("ingress", "egress");

    boolean isInPlace() throws IOException {
        for (String direction : vlan == 0 ? List.<String>of() : DIRECTIONS) {
            if (!programs.output("tc", "filter", "show", "dev", device.name(), direction)
                    .contains("direct-action")) {
                return false;
            }
        }
        return true;
    }

    void attach() throws IOException {
        if (vlan != 0) {
            programs.output("tc", "qdisc", "replace", "dev", device.name(), "clsact");
            attach("ingress", tag());
            attach("egress", untag());
        }
    }

    /** A bridge that filters VLANs passes only those that a port lists. */
    void admitInto(String bridge) throws IOException {
        if (vlan != 0
                && NetworkDevice.find(bridge)
                        .filter(found ->
                                found.attribute("bridge/vlan_filtering").equals("1"))
                        .isPresent()) {
            programs.output("bridge", "vlan", "add", "dev", device.name(), "vid", String.valueOf(vlan));
        }
    }

    private void attach(String direction, long[] program) throws IOException {
        Path file = Files.createTempFile("vlan", ".o");
        try {
            Files.write(file, objectFile(program));
            programs.output(
                    "tc",
                    "filter",
                    "replace",
                    "dev",
                    device.name(),
                    direction,
                    "prio",
                    "1",
                    "handle",
                    "1",
                    "bpf",
                    "direct-action",
                    "object-file",
                    file.toString());
        } finally {
            Files.delete(file);
        }
    }

    /** Drops a frame that has a tag already, with which a guest could hop to another VLAN. */
    private long[] tag() {
        return new long[] {
            load(VLAN_PRESENT),
            instruction(SKIP_UNLESS_EQUAL, 2, 5, 0),
            instruction(SET, 2, 0, ETHERTYPE_IN_NETWORK_ORDER),
            instruction(SET, 3, 0, vlan),
            instruction(CALL, 0, 0, SKB_VLAN_PUSH),
            instruction(SKIP_UNLESS_EQUAL, 0, 1, 0),
            instruction(EXIT, 0, 0, 0),
            instruction(SET, 0, 0, TC_ACT_SHOT),
            instruction(EXIT, 0, 0, 0)
        };
    }

    /** Drops a frame without a tag, or with that of another VLAN. */
    private long[] untag() {
        return new long[] {
            load(VLAN_PRESENT),
            instruction(SKIP_IF_EQUAL, 2, 6, 0),
            load(VLAN_TCI),
            instruction(AND, 2, 0, VLAN_ID_MASK),
            instruction(SKIP_UNLESS_EQUAL, 2, 3, vlan),
            instruction(CALL, 0, 0, SKB_VLAN_POP),
            instruction(SKIP_UNLESS_EQUAL, 0, 1, 0),
            instruction(EXIT, 0, 0, 0),
            instruction(SET, 0, 0, TC_ACT_SHOT),
            instruction(EXIT, 0, 0, 0)
        };
    }

    /** Loads a field of the frame, which register 1 points to, into register 2. */
    private static long load(int field) {
        return instruction(LOAD_WORD, 1 << 4 | 2, field, 0);
    }

    private static long instruction(int opcode, int registers, int offset, int value) {
        return opcode | (long) registers << 8 | (long) offset << 16 | (long) value << 32;
    }

    /**
     * Wraps a program in the smallest elf(5) file that tc loads: its names, one symbol, and the section "classifier".
     */
    private static byte[] objectFile(long[] program) {
        int header = 64;
        int symbol = 24;
        String text = "\0.strtab\0.symtab\0classifier\0vlan";
        byte[] names = Arrays.copyOf(text.getBytes(UTF_8), 40);
        int namesAt = 5 * header;
        int symbolsAt = namesAt + names.length;
        int codeAt = symbolsAt + 2 * symbol;
        int codeBytes = program.length * Long.BYTES;
        ByteBuffer elf = ByteBuffer.allocate(codeAt + codeBytes).order(ByteOrder.LITTLE_ENDIAN);
        elf.put("\177ELF\2\1\1".getBytes(UTF_8)).position(16); // 64 bits, little-endian
        elf.putShort((short) 1).putShort((short) 247).putInt(1); // ET_REL, EM_BPF
        elf.position(40).putLong(header).putInt(0).putShort((short) header).putInt(0);
        elf.putShort((short) header)
                .putShort((short) 4)
                .putShort((short) 1); // four sections, with the names in the first
        elf.position(2 * header);
        elf.putInt(text.indexOf(".strtab"))
                .putInt(3)
                .putLong(0)
                .putLong(0)
                .putLong(namesAt)
                .putLong(names.length);
        elf.position(3 * header);
        elf.putInt(text.indexOf(".symtab"))
                .putInt(2)
                .putLong(0)
                .putLong(0)
                .putLong(symbolsAt)
                .putLong(2L * symbol);
        elf.putInt(1).putInt(1).putLong(Long.BYTES).putLong(symbol);
        elf.putInt(text.indexOf("classifier"))
                .putInt(1)
                .putLong(6)
                .putLong(0)
                .putLong(codeAt)
                .putLong(codeBytes); // executable
        elf.putLong(0).putLong(Long.BYTES);
        elf.position(namesAt).put(names).position(symbolsAt + symbol);
        elf.putInt(text.indexOf("vlan"))
                .putShort((short) 0x12)
                .putShort((short) 3)
                .putLong(0)
                .putLong(codeBytes); // a global function
        elf.asLongBuffer().put(program);
        return elf.array();
    }
}
