import { dialogOf, expect, testWith } from "~/test/app";
import { Guests } from "../../../simulated/guests";

const test = testWith("noGuests");

test("a cloud is added, and a cluster runs in it", async ({ page, enter, cluster }) => {
  await enter("/settings/clouds");
  await page.getByRole("button", { name: "Add a cloud" }).click();
  await page.getByLabel("Name").fill("north");
  await page.getByLabel("Keystone").fill(await new Guests(cluster).openCloud());
  await page.getByLabel("User").fill("covey");
  await page.getByLabel("Password").fill("right");
  await page.getByLabel("Project").fill("shop");
  await page.getByLabel("Network", { exact: true }).fill("moon");
  await page.getByRole("button", { name: "Add cloud" }).click();
  await expect(dialogOf(page)).toContainText("one that exists in the cloud");
  await page.getByLabel("Network", { exact: true }).fill("backend");
  await page.getByRole("button", { name: "Add cloud" }).click();
  await expect(page.getByRole("table", { name: "Clouds" })).toContainText("north");

  await page.getByRole("link", { name: "Elastic clusters" }).click();
  await page.getByRole("button", { name: "New elastic cluster" }).first().click();
  await page.getByLabel("Name", { exact: true }).fill("mail");
  await page.getByLabel("Runs").click();
  await page.getByRole("option", { name: "In north" }).click();
  await page.getByLabel("Image").click();
  await page.getByRole("option", { name: "app-v1" }).click();
  await page.getByLabel("Flavor").click();
  await page.getByRole("option", { name: "small" }).click();
  await expect(page.getByLabel("Min")).toHaveValue("2");
  await page.getByLabel("Scaling metric").click();
  await page.getByRole("option", { name: "Connections", exact: true }).click();
  await page.getByLabel("Capacity per instance").fill("500");
  await page.getByLabel("Max").fill("4");
  await page.getByRole("button", { name: "Create cluster" }).click();
  await expect(dialogOf(page)).toContainText(/instances are healthy/);
  await page.getByRole("button", { name: "Close" }).click();
  await expect(page.getByRole("row", { name: /^mail/ })).toContainText("mail in north");
  await page.getByRole("button", { name: "Actions for mail" }).click();
  await page.getByRole("menuitem", { name: "Add a domain…" }).click();
  await page.getByLabel("Name").fill("mail.example.org");
  await page.getByLabel("I agree to the terms of Let's Encrypt").click();
  await page.getByRole("button", { name: "Add domain" }).click();
  await expect(dialogOf(page).getByRole("alert")).toContainText(/load balancer|Octavia/);
});
