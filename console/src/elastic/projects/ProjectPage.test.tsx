import { type Page, dialogOf, expect, row, testWith } from "~/test/app";
import type { Cluster } from "../../../simulated/cluster";
import { Guests } from "../../../simulated/guests";

const test = testWith("elastic");
const WIKI = "/projects/wiki";

const compose = (mode: string) => `services:
  app:
    image: web
    restart: always
    environment: { MODE: "${mode}" }
    volumes: ["data:/data"]
volumes:
  data:
`;

async function deploy(cluster: Cluster, mode: string, source = "the console") {
  await new Guests(cluster).trustWorkers();
  await cluster.api("POST", "projects/wiki:deploy", { compose: compose(mode), source });
  await cluster.advance(30_000);
}

const button = (page: Page, name: string) =>
  dialogOf(page).getByRole("button", { name, exact: true });

test("a pasted file is deployed after its plan, which an edit discards", async ({
  page,
  enter,
  cluster,
  network,
}) => {
  await new Guests(cluster).trustWorkers();
  await enter("/projects");
  await page.getByRole("button", { name: "Deploy a Compose file" }).first().click();
  await page.getByLabel("Project name").fill("wiki");
  await page.getByRole("textbox", { name: "Compose file" }).fill(compose("${MODE}"));
  await expect(button(page, "Deploy")).toHaveAccessibleDescription(/Show the plan first/);
  await button(page, "Show plan").click();
  await expect(page.getByRole("region", { name: "Plan" })).toContainText(/wiki-app.*Create.*MODE/);
  await page.getByLabel("Variables (.env)").fill("MODE=one");
  await expect(page.getByRole("region", { name: "Plan" })).toHaveCount(0);
  await expect(button(page, "Deploy")).toBeDisabled();
  await button(page, "Show plan").click();
  await expect(page.getByRole("region", { name: "Plan" })).toBeFocused();
  await button(page, "Deploy").click();
  await expect(dialogOf(page)).toContainText("Deploy project wiki");
  expect(network.bodies("POST").at(-1)).toMatchObject({
    variables: "MODE=one",
    source: "the console",
  });
  await cluster.advance(30_000);
  await button(page, "Done").click();
  await expect(row(page, "wiki")).toContainText(/Version 1.*Active.*app.*Never/);
});

test("each mistake of a file has its own line", async ({ page, enter }) => {
  await enter("/projects?dialog=deploy-project:wiki");
  await page
    .getByRole("textbox", { name: "Compose file" })
    .fill("services:\n  a: { image: web, portz: [] }\n  b: { image: web, volumez: [] }");
  await button(page, "Show plan").click();
  const lines = dialogOf(page).getByRole("alert").getByRole("listitem");
  await expect(lines).toHaveCount(3);
  await expect(lines.filter({ hasText: "volumez" })).not.toContainText("portz");
  await expect(button(page, "Deploy")).toBeDisabled();
});

test("taking over a project from another source needs a confirmation", async ({
  page,
  enter,
  cluster,
}) => {
  await deploy(cluster, "one", "laptop:/home/anna/wiki");
  await enter(`${WIKI}?dialog=deploy-project:wiki`);
  await page.getByRole("textbox", { name: "Compose file" }).fill(compose("two"));
  await button(page, "Show plan").click();
  await expect(button(page, "Deploy")).toHaveAccessibleDescription(/Agree to the takeover/);
  await page.getByLabel("Take it over").click();
  await button(page, "Deploy").click();
  await expect(dialogOf(page)).toContainText("Deploy project wiki");
});

test("a project is rolled back after its plan", async ({ page, enter, cluster }) => {
  await deploy(cluster, "one");
  await deploy(cluster, "two");
  await enter(`${WIKI}?tab=versions`);
  const version = (name: RegExp) => page.getByRole("row", { name });
  await expect(version(/^2/).getByRole("button")).toHaveAccessibleDescription(/runs this version/);
  await version(/^1/).getByRole("button").click();
  await expect(dialogOf(page)).toContainText(/wiki-app.*Update.*environment\.MODE/);
  await button(page, "Roll back").click();
  await expect(dialogOf(page)).toContainText("Deploy project wiki");
  await cluster.advance(30_000);
  await button(page, "Done").click();
  await expect(version(/^3/)).toContainText(/Current.*Repeats version 1/);
});

test("a project's service leads back to it, and makes no version of its own", async ({
  page,
  enter,
  cluster,
}) => {
  await deploy(cluster, "one");
  await enter(WIKI);
  await expect(row(page, "app")).toContainText(/Active.*1 of 1.*web/);
  await page.getByRole("link", { name: "app", exact: true }).click();
  await expect(page.getByRole("button", { name: "Update" })).toHaveAccessibleDescription(
    /project wiki/,
  );
  await page.getByRole("link", { name: "wiki", exact: true }).click();
  await expect(page.getByRole("main")).toContainText(/Last backup.*Never.*worker of app is lost/);
  await page.getByRole("button", { name: "Back up now" }).click();
  await expect(button(page, "Back up")).toHaveAccessibleDescription(/no backup repository/);
});

test("a deletion takes the volumes along on request, and can be undone", async ({
  page,
  enter,
  cluster,
}) => {
  await deploy(cluster, "one");
  await enter(WIKI);
  await page.getByRole("button", { name: "Actions for wiki" }).click();
  await page.getByRole("menuitem", { name: "Delete…" }).click();
  await expect(button(page, "Delete project")).not.toBeDisabled();
  await page.getByRole("switch", { name: "Move its volumes to the trash too" }).click();
  await button(page, "Delete project").click();
  await cluster.advance(30_000);
  await expect(page.getByText("No project yet")).toBeVisible();
  await page.getByRole("link", { name: "Trash" }).click();
  await page.getByRole("button", { name: "Restore wiki" }).click();
  await expect(page.getByText("wiki is restored")).toBeVisible();
});

test("the logs of a project leave out other services", async ({ page, enter, cluster }) => {
  await deploy(cluster, "one");
  await enter(`${WIKI}?tab=logs`);
  await expect(page.getByRole("log")).toContainText(/wiki-app-\d+ \| nginx listens/);
  await expect(page.getByRole("log")).not.toContainText("shop");
});

test("a project is backed up, and restored under another name", async ({
  page,
  enter,
  cluster,
  network,
}) => {
  await deploy(cluster, "one");
  const nightly = {
    name: "nightly",
    to: "/mnt/nightly",
    passphrase: "correct horse",
    shared: true,
  };
  await cluster.api("POST", "backup-repositories", nightly);
  await enter(WIKI);
  await page.getByRole("button", { name: "Back up now" }).click();
  await button(page, "Back up").click();
  await expect(dialogOf(page)).toContainText("Back up project wiki");
  expect(network.bodies("POST").at(-1)).toEqual({ repository: "nightly" });

  // A simulated master does not run the jobs that back up and restore projects.
  await page.goto("/projects?dialog=restore-project");
  await expect(dialogOf(page)).toContainText("The repository has no backup of a project.");
  const items = ["b2", "b1"].map((id) => ({
    id,
    type: "project",
    name: "wiki",
    savedAt: "2026-01-02T03:04:05Z",
    diskBytes: 1,
  }));
  network.answer = async (path, init) =>
    path.includes("nightly/contents") ? Response.json({ items }) : network.api(path, init);
  await page.goto("/clusters/self/backups");
  await expect(page.getByRole("row", { name: /^wiki Project/ })).toHaveCount(2);
  await page.getByRole("button", { name: "Restore b1" }).click();
  await expect(dialogOf(page)).toContainText("wiki, ");
  await page.getByLabel("New name").fill("copy");
  await page.getByLabel("Leave its services and jobs stopped").click();
  await button(page, "Restore").click();
  await expect(dialogOf(page)).toContainText("There is no backup of a project");
  expect(network.requests.at(-1)?.path).toMatch(/projects\/copy:restore$/);
  expect(network.bodies("POST").at(-1)).toEqual({
    backup: "b1",
    repository: "nightly",
    inPlace: false,
    stopped: true,
  });
});

testWith("viewer")("a viewer cannot deploy or restore", async ({ page, enter }) => {
  await enter("/projects");
  for (const name of ["Deploy a Compose file", "Restore…"]) {
    await expect(page.getByRole("button", { name }).first()).toHaveAccessibleDescription(/viewer/);
  }
});

test("a token is limited to a project", async ({ page, enter }) => {
  await enter("/settings/tokens");
  await page.getByRole("button", { name: "New token" }).click();
  await page.getByLabel("Name", { exact: true }).fill("ci");
  await page.getByRole("textbox", { name: "Project" }).fill("wiki");
  await page.getByRole("button", { name: "Create token" }).click();
  await expect(dialogOf(page)).toContainText("Token ci");
  await page.keyboard.press("Escape");
  await expect(row(page, "ci")).toContainText("Project wiki");
});

test("a project shows its file, and the next deploy starts from it and its variables", async ({
  page,
  enter,
  cluster,
}) => {
  await new Guests(cluster).trustWorkers();
  const request = { compose: compose("${MODE}"), variables: "MODE=hush", source: "the console" };
  await cluster.api("POST", "projects/wiki:deploy", request);
  await cluster.advance(30_000);
  await enter(`${WIKI}?tab=file`);
  await expect(page.getByRole("main")).toContainText('MODE: "${MODE}"');
  await expect(page.getByRole("main")).not.toContainText("hush");

  await page.getByRole("button", { name: "Deploy…" }).click();
  await expect(page.getByRole("textbox", { name: "Compose file" })).toHaveValue(request.compose);
  await expect(page.getByLabel("Variables (.env)")).toHaveValue("MODE");
  await page.getByLabel("Variables (.env)").fill("");
  await button(page, "Show plan").click();
  await expect(dialogOf(page)).toContainText("lack MODE");
});

test("the first Escape keeps what was typed", async ({ page, enter }) => {
  await enter("/projects");
  await page.getByRole("button", { name: "Deploy a Compose file" }).first().click();
  await page.getByLabel("Project name").fill("wiki");
  await page.keyboard.press("Escape");
  await expect(dialogOf(page)).toContainText("Press Escape again");
  await expect(page.getByLabel("Project name")).toHaveValue("wiki");
  await page.keyboard.press("Escape");
  await expect(page.getByLabel("Project name")).toHaveCount(0);
});

test("a project is stopped from its menu", async ({ page, enter, cluster }) => {
  await deploy(cluster, "one");
  await enter(WIKI);
  await page.getByRole("button", { name: "Actions for wiki" }).click();
  await page.getByRole("menuitem", { name: "Stop…" }).click();
  await button(page, "Stop").click();
  await expect(dialogOf(page)).toContainText("Stop project wiki");
  await cluster.advance(30_000);
  await expect(dialogOf(page)).toContainText("app: It is stopped.");
});
