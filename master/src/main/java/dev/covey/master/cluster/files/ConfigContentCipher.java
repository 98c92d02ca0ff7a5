package dev.covey.master.cluster.files;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.SealedSecret;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.store.RowMutation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts file contents for the store, which witnesses hold too. Each content gets its own AES-GCM key, and only that
 * key is sealed. Sealing the content itself would take a third more heap. A row consists of the sealed key's length,
 * the sealed key and the ciphertext. Thread-safe.
 */
record ConfigContentCipher(StoreSealer seals, IdGenerator ids) {
    private static final int KEY_BYTES = 32;

    /** A constant nonce is safe because each key encrypts one message. */
    private static final GCMParameterSpec NONCE = new GCMParameterSpec(128, new byte[12]);

    RowMutation.Put encrypt(String digest, byte[] content) {
        String row = ConfigTree.CONTENTS + digest;
        byte[] key = ids.secret(KEY_BYTES);
        byte[] sealedKey =
                Json.utf8(seals.seal(row, HexFormat.of().formatHex(key)).box());
        byte[] encrypted = run(Cipher.ENCRYPT_MODE, key, content, 0);
        return new RowMutation.Put(
                row,
                ByteBuffer.allocate(Integer.BYTES + sealedKey.length + encrypted.length)
                        .putInt(sealedKey.length)
                        .put(sealedKey)
                        .put(encrypted)
                        .array());
    }

    byte[] read(ConfigTree tree, ConfigEntry file) {
        String row = ConfigTree.CONTENTS + file.digest();
        byte[] value = tree.view().get(row).orElseThrow().value();
        int length = ByteBuffer.wrap(value).getInt();
        var sealedKey = new SealedSecret(new String(value, Integer.BYTES, length, StandardCharsets.UTF_8));
        return run(
                Cipher.DECRYPT_MODE,
                HexFormat.of().parseHex(seals.open(row, sealedKey)),
                value,
                Integer.BYTES + length);
    }

    private static byte[] run(int mode, byte[] key, byte[] input, int offset) {
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, new SecretKeySpec(key, "AES"), NONCE);
            return cipher.doFinal(input, offset, input.length - offset);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the content of a configuration file is damaged", e);
        }
    }
}
