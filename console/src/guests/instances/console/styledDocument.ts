/**
 * A document for xterm.js, which writes style elements and attributes that the console's
 * Content-Security-Policy forbids. Until it is disposed, they are applied through the CSS object
 * model instead, which the policy allows.
 */
export function styledDocument(): { document: Document; dispose(): void } {
  const sheets: CSSStyleSheet[] = [];

  function appendChild(this: HTMLElement, child: Node): Node {
    if (!(child instanceof HTMLStyleElement)) {
      return Node.prototype.appendChild.call(this, child);
    }
    const sheet = new CSSStyleSheet();
    sheets.push(sheet);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    return Object.defineProperty(child, "textContent", {
      set(css: string) {
        sheet.replaceSync(css);
      },
    });
  }

  const createElement = (tag: string) =>
    Object.assign(document.createElement(tag), { appendChild });

  // xterm.js creates the spans of 24-bit colours with the global document.
  HTMLSpanElement.prototype.setAttribute = setAttribute;
  return {
    document: new Proxy(document, {
      get(target, name) {
        const value: unknown = name === "createElement" ? createElement : Reflect.get(target, name);
        return typeof value === "function" ? value.bind(target) : value;
      },
    }),
    dispose() {
      Reflect.deleteProperty(HTMLSpanElement.prototype, "setAttribute");
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((s) => !sheets.includes(s));
    },
  };
}

function setAttribute(this: HTMLElement, name: string, value: string): void {
  if (name === "style") {
    this.style.cssText = value;
  } else {
    Element.prototype.setAttribute.call(this, name, value);
  }
}
