package dev.covey.master.vpn.shops;

import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.ApiRouter;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import java.util.List;

/** One panel's API. */
interface PanelApi {
    /**
     * Why Covey has refused a call.
     *
     * @param status 404 only for a missing user
     */
    record ShopRefusal(int status, String code, String detail) {
        boolean isTakenName() {
            return code.equals("already_exists");
        }
    }

    List<ApiEndpoint> endpoints();

    /** Answers a request with the router of its endpoints. */
    default ApiResponse answer(ApiRequest request, ApiRouter router) {
        return router.apply(request);
    }

    /** Writes a refusal as the panel does. */
    ApiResponse refuse(ShopRefusal why);
}
