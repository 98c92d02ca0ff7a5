import { describe } from "vitest";
import { dialogOf, expect, row, test } from "~/test/app";
import type { Network } from "~/test/network";

function refuseStreams(network: Network): void {
  network.answer = (path, init) =>
    path.includes("/watch")
      ? Promise.reject(new TypeError("No connection"))
      : network.api(path, init);
}

test("a lost connection is shown and recovers automatically", async ({
  page,
  network,
  enter,
  cluster,
}) => {
  await enter("/clusters/self");
  refuseStreams(network);
  await cluster.cutStreams();
  await expect(page.getByText("No connection to this master.")).toBeVisible();
  await expect(page.getByText("Not live")).toBeVisible();
  await expect(page.getByRole("link", { name: "ams-1" })).toHaveAttribute(
    "href",
    "https://198.51.100.21:8443/",
  );
  network.answer = network.api;
  await page.getByRole("button", { name: "Try now" }).click();
  await expect(page.getByText("No connection to this master.")).toBeHidden();
  await expect(page.getByTitle("Changes are shown as they happen.")).toBeVisible();
});

test("without quorum the page warns, shows stale data, and disables writes", async ({
  page,
  enter,
  cluster,
}) => {
  await enter("/clusters/self/users");
  await cluster.loseQuorum();
  await cluster.advance(40_000);
  await cluster.cutStreams();
  await expect(page.getByText("This master has no quorum.")).toBeVisible();
  await expect(page.getByText("covey doctor")).toBeVisible();
  await expect(page.getByText("covey quorum recover")).toBeHidden();
  await expect(page.getByText("Unknown", { exact: true })).toBeVisible();
  await expect(row(page, "chen.wei")).toBeVisible();
  const create = page.getByRole("button", { name: "New user" });
  await expect(create).toHaveAttribute("aria-disabled", "true");
  await cluster.regainQuorum();
  await expect(page.getByText("This master has no quorum.")).toBeHidden();
  await expect(create).not.toHaveAttribute("aria-disabled", "true");
});

test("unreachable masters disable the buttons, and no recovery is advised", async ({
  page,
  network,
  enter,
  cluster,
}) => {
  await enter("/clusters/self/users");
  refuseStreams(network);
  await cluster.cutStreams();
  await expect(page.getByText("No connection to this master.")).toBeVisible();
  await expect(page.getByRole("button", { name: "New user" })).toHaveAccessibleDescription(
    /unreachable/,
  );
  await expect(page.getByText("covey quorum recover")).toBeHidden();
});

test("a short loss of the quorum advises no recovery", async ({ page, enter, cluster }) => {
  await enter("/clusters/self/users");
  await cluster.loseQuorum();
  await expect(page.getByText("This master has no quorum.")).toBeVisible();
  await expect(page.getByText("covey quorum recover")).toBeHidden();
});

test("a write with an unknown outcome is retried with the same id and applied once", async ({
  page,
  network,
  enter,
}) => {
  await enter("/clusters/self/routes?dialog=new-route");
  network.answer = async (path, init) => {
    const response = await network.api(path, init);
    if (init?.method !== "POST") {
      return response;
    }
    network.answer = network.api;
    const problem = { code: "unknown", status: 504, detail: "It may have been done." };
    return Response.json(problem, { status: 504 });
  };
  await page.getByLabel("Name").fill("Asia");
  await page.getByRole("button", { name: "Create route" }).click();
  await expect(page.getByText("No answer came.")).toBeVisible();
  await page.getByRole("button", { name: "Ask again" }).click();
  await expect(dialogOf(page)).toBeHidden();
  await expect(row(page, "Asia")).toHaveCount(1);
  const ids = network.requests
    .filter((r) => r.method === "POST")
    .map((r) => new Headers(r.headers).get("Request-Id"));
  expect(ids).toEqual([expect.any(String), ids[0]]);
});

describe("a viewer", () => {
  test.override({ seed: "viewer" });

  test("sees everything, and write actions are disabled with a reason", async ({ page, enter }) => {
    await enter("/clusters/self/users");
    await expect(row(page, "chen.wei")).toBeVisible();
    const create = page.getByRole("button", { name: "New user" });
    await expect(create).toHaveAttribute("aria-disabled", "true");
    await expect(create).toHaveAccessibleDescription(/signed in as a viewer/);
    await create.click({ force: true });
    await expect(dialogOf(page)).toBeHidden();
  });
});
