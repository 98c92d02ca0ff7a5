import { expect, test } from "~/test/app";
import { idOf } from "../../../simulated/cluster";

test("a node's charts show the master's history for up to a week", async ({
  page,
  enter,
  cluster,
}) => {
  const host = {
    cpu: 0.5,
    memoryUsedBytes: 2e9,
    memoryTotalBytes: 4e9,
    receivedBytesPerSecond: 1e6,
    sentBytesPerSecond: 1e6,
    diskUsedBytes: 7e9,
    diskTotalBytes: 40e9,
  };
  await cluster.control("load", { node: idOf("par-1"), host, online: 0 });
  await cluster.advance(60_000);
  await enter("/clusters/self?view=list");
  await page.getByRole("button", { name: "par-1", exact: true }).first().click();
  const chart = (name: string) => page.getByRole("figure", { name });
  await page.getByRole("button", { name: "1 hour" }).click();
  await expect(chart("CPU")).toContainText("Average 50 %");
  await expect(chart("Traffic")).toContainText("Average 16 Mbit/s");
  await page.getByRole("button", { name: "1 week" }).click();
  await expect(page).toHaveURL(/period=1w/);
  await expect(chart("Disk")).toContainText(/Average \d.* GiB.*\d+ [A-Z][a-z]+now/);
});
