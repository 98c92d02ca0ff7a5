package dev.covey.master.vpn.shops;

import dev.covey.master.cluster.ForeignApi;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.ApiRouter;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.ShopSettings;
import dev.covey.model.json.Json;
import dev.covey.model.vpn.VpnKinds;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Answers below {@code /api} as the panel that the cluster is set to. Thread-safe. */
public record ShopGateway(ShopCalls calls) implements ForeignApi {
    private static final Set<String> NO_ENDPOINT = Set.of("no_such_path", "method_not_allowed");

    @Override
    public String folder() {
        return "api";
    }

    @Override
    public Function<ApiRequest, ApiResponse> handler(Function<List<ApiEndpoint>, ApiRouter> routers) {
        ApiEndpoint unserved = UnservedCalls.endpoint(calls.executor());
        Map<ShopSettings.ShopApi, Function<ApiRequest, ApiResponse>> panels = new EnumMap<>(ShopSettings.ShopApi.class);
        Map.<ShopSettings.ShopApi, PanelApi>of(
                        ShopSettings.ShopApi.MARZBAN,
                        new MarzbanApi(calls),
                        ShopSettings.ShopApi.REMNAWAVE,
                        new RemnawaveApi(calls))
                .forEach((name, panel) -> {
                    ApiRouter router = routers.apply(Stream.concat(panel.endpoints().stream(), Stream.of(unserved))
                            .toList());
                    panels.put(name, request -> answer(panel, router, request));
                });
        return request -> calls.executor()
                .reader()
                .confirmingDenial(() -> chosen(panels), _ -> false)
                .apply(request);
    }

    private <T> T chosen(Map<ShopSettings.ShopApi, T> panels) {
        return calls.executor()
                .reader()
                .local()
                .ownCluster()
                .flatMap(cluster -> Optional.ofNullable(
                        panels.get(cluster.spec().shopSettings().api())))
                .orElseThrow(
                        () -> new ProblemException(
                                new Problem.Forbidden(
                                        "shop_api_off",
                                        "No API for shops is turned on. An administrator can run: covey cluster update --shop-api PANEL")));
    }

    /** The master that has forwarded a request needs the refusal as Covey writes it, and translates it itself. */
    private static ApiResponse answer(PanelApi panel, ApiRouter router, ApiRequest request) {
        if (ForwardedHeaders.is(request)) {
            return router.apply(request);
        }
        ApiResponse first = panel.answer(request, router);
        boolean unserved =
                refusal(first).filter(why -> NO_ENDPOINT.contains(why.code())).isPresent();
        ApiResponse response = unserved ? router.apply(UnservedCalls.report(request)) : first;
        return refusal(response).map(panel::refuse).orElse(response);
    }

    private static Optional<PanelApi.ShopRefusal> refusal(ApiResponse response) {
        if (response.status() < 400
                || !(response.content() instanceof ApiResponse.Content.Bytes(byte[] body))
                || body.length == 0) {
            return Optional.empty();
        }
        JsonNode problem = Json.readTree(body);
        String code = problem.path("code").asString("");
        boolean aboutUser = problem.path("kind").asString("").equals(VpnKinds.USER.word());
        // Shops take every 404 to mean that the user does not exist.
        int status = response.status() == 404 && !aboutUser ? 400 : response.status();
        return Optional.of(
                new PanelApi.ShopRefusal(status, code, problem.path("detail").asString("")));
    }
}
