import { dialogOf, emptyTest as test, expect } from "~/test/app";

test("a stable address is set and removed", async ({ page, enter }) => {
  await enter("/settings/cluster");
  await page.getByRole("button", { name: "Set Load balancer" }).click();
  await dialogOf(page).getByLabel("Address").fill("lb.example.org:8443");
  await dialogOf(page).getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("lb.example.org:8443")).toBeVisible();
  await page.getByRole("button", { name: "Change Load balancer" }).click();
  await dialogOf(page).getByRole("button", { name: "Remove" }).click();
  await expect(page.getByText("lb.example.org:8443")).toBeHidden();
});

test("a changed backup schedule keeps the saved secrets", async ({
  page,
  network,
  enter,
  cluster,
}) => {
  const bucket = { to: "s3://aurora-backups/covey", endpoint: "https://127.0.0.1:1" };
  const secrets = { passphrase: "longer-than-ten", accessKey: "access", secretKey: "secret" };
  await cluster.api("PATCH", "backups", { ...bucket, ...secrets, everyHours: 0 });
  await enter("/settings/cluster");
  await page.getByRole("button", { name: "Schedule…" }).click();
  await dialogOf(page).getByLabel("Backups to keep").fill("30");
  await dialogOf(page).getByRole("button", { name: "Save" }).click();
  await expect(page.getByText("The backup schedule is saved")).toBeVisible();
  expect(network.bodies("PATCH")).toEqual([
    {
      ...bucket,
      region: "us-east-1",
      everyHours: 0,
      at: "",
      keep: 30,
      savesData: true,
      excluded: [],
    },
  ]);
});

test("a public certificate is ordered once the terms are accepted", async ({
  page,
  enter,
  cluster,
}) => {
  await cluster.api("PATCH", "nodes/fra-1", { publicAddress: "aurora.example.org" });
  await enter("/settings/certificates");
  await page.getByRole("button", { name: /^(Order|Change)…/ }).click();
  const order = dialogOf(page).getByRole("button", { name: "Order" });
  await expect(order).toHaveAccessibleDescription(/terms/);
  await dialogOf(page).getByRole("switch").click();
  await order.click();
  await expect(page.getByText(/is ordered for aurora.example.org/)).toBeVisible();
});

test("a refusal that recommends a command links to the page for it", async ({
  page,
  network,
  enter,
}) => {
  await enter("/clusters/self/routes?dialog=new-route");
  const problem = { code: "x", status: 409, detail: "Run 'covey cert rotate --ca' first." };
  network.answer = (path, init) =>
    init?.method === "POST"
      ? Promise.resolve(Response.json(problem, { status: 409 }))
      : network.api(path, init);
  await page.getByLabel("Name").fill("Asia");
  await page.getByRole("button", { name: "Create route" }).click();
  await dialogOf(page).getByRole("link", { name: "Certificates" }).click();
  await expect(page).toHaveURL(/settings\/certificates/);
});

test("a logo and custom headers are saved, and the logo is removed", async ({
  page,
  network,
  enter,
}) => {
  await enter("/settings/subscriptions");
  const save = page.getByRole("button", { name: "Save" });
  await page.getByLabel("Logo").setInputFiles([new File(["x".repeat(40_000)], "big.png")]);
  await expect(page.getByText(/larger than 32 KiB/)).toBeVisible();
  await page
    .getByLabel("Logo")
    .setInputFiles([new File(["<svg/>"], "a.svg", { type: "image/svg+xml" })]);
  await expect(page.getByRole("button", { name: "Remove logo" })).toBeVisible();
  await page.getByText("Advanced").click();
  await page.getByLabel("Custom headers").fill("a: b, c\nd: e");
  await save.click();
  await expect(save).toHaveAccessibleDescription(/Nothing is changed/);
  await page.getByRole("button", { name: "Remove logo" }).click();
  await save.click();
  await expect(save).toHaveAccessibleDescription(/Nothing is changed/);
  expect(network.bodies("PATCH")).toEqual([
    { logo: "data:image/svg+xml;base64,PHN2Zy8+", subscriptionHeaders: ["a: b, c", "d: e"] },
    { logo: "" },
  ]);
});
