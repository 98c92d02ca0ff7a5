package dev.covey.model.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BrandingSettingsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a: b\r\nSet-Cookie: c",
                "a: b\n",
                "a\n: b",
                "a: b\0",
                "a: \u010d\u010a",
                "a : b",
                ":status: 302",
                "a:",
                "content-LENGTH: 0",
                "Transfer_Encoding: chunked",
                "Connection: close",
                "Set-Cookie: a=b",
                "Cache-Control: public",
                "CDN-Cache-Control: public",
                "X-Frame-Options: none",
                "Content-Security-Policy: a",
                "Referrer-Policy: unsafe-url",
                "Access-Control-Allow-Origin: *",
                "X-Accel-Redirect: /",
                "Subscription-Userinfo: total=0",
                "New-Url: a"
            })
    void aHarmfulHeaderIsNeitherAcceptedNorSent(String line) {
        assertThatThrownBy(() -> new BrandingSettings("", "", "", List.of(line)))
                .hasMessageContaining("subscriptionHeaders");
        assertThat(CustomHeaders.parse(List.of(line))).isEmpty();
    }

    @Test
    void refusalsSayWhatIsAllowed() {
        assertThatThrownBy(() -> new BrandingSettings("xx", "", "", List.of())).hasMessageContainingAll("one of", "ru");
        assertThatThrownBy(() -> new BrandingSettings("", "", "a".repeat(201), List.of()))
                .hasMessageContaining("200");
        assertThatThrownBy(() -> new BrandingSettings("", "", "", List.of("a: 1", "A: 2")))
                .hasMessageContaining("twice");
        assertThatThrownBy(() -> new BrandingSettings("", "", "", List.of("a:" + "b".repeat(4095))))
                .hasMessageContaining("4096");
        assertThatThrownBy(() -> LogoImages.dataUrl("logo", new byte[LogoImages.MAX_BYTES + 1]))
                .hasMessageContaining("32 KiB");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "png;base64,iVBORw0KGgo=",
                "jpeg;base64,/9j/",
                "webp;base64,UklGRgoAAABXRUJQ",
                "svg+xml;base64,PD94bWw/Pgo8c3ZnLz4="
            })
    void aLogoMustBeTheImageThatItClaimsToBe(String image) {
        String logo = "data:image/" + image;
        assertThat(new BrandingSettings("", logo, "", List.of()).logo()).isEqualTo(logo);
        for (String bad :
                List.of(logo + "\">", "data:text/" + image, "https://a.example/" + image, logo.replace(",", ",AAAA"))) {
            assertThatThrownBy(() -> new BrandingSettings("", bad, "", List.of()))
                    .hasMessageContaining("logo must be");
        }
    }
}
