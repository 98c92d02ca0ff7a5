import { renderToStaticMarkup } from "react-dom/server";
import { MemoryRouter } from "react-router";
import { expect, it } from "vitest";
import { Advice } from "~/platform/navigation/Advice";
import { guideUrl } from "~/platform/navigation/documents";

function links(text: string, documentation?: string): string[] {
  const html = renderToStaticMarkup(
    <MemoryRouter>
      <Advice text={text} documentation={documentation} />
    </MemoryRouter>,
  );
  return html.match(/(?<=href=")[^"]+/g) ?? [];
}

it.each([
  ["/", "/docs/contents"],
  ["/settings/mail", "/docs/contents"],
  ["/clusters/self", "/docs/servers"],
  ["/clusters/self/routes", "/docs/vpn#routes"],
  ["/elastic/42", "/docs/elastic"],
])("leads from %s to %s", (page, guide) => {
  expect(guideUrl(page)).toBe(guide);
});

it("links the documents that a message or a problem names, and no other site", () => {
  expect(links("No QEMU (see docs/guests.md#copy-it).")).toEqual(["/docs/guests#copy-it"]);
  expect(links("It is full.", "/docs/store#capacity")).toEqual(["/docs/store#capacity"]);
  expect(links("A linked cluster says so.", "https://example.org/docs/")).toEqual([]);
});
