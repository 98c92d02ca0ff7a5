package dev.covey.master.vpn.subscription.page;

/** The CSS of the subscription page. */
final class PageStylesheet {

    static final String SHEET = """
            :root{color-scheme:light dark;--ink:#1b1f24;--soft:#5b6470;--paper:#f6f7f9;\
            --card:#fff;--edge:#d9dee5;--accent:#0b63ce;--warn:#9a3412}
            @media(prefers-color-scheme:dark){:root{--ink:#e8ebef;--soft:#9aa4b1;--paper:#0f1216;\
            --card:#181d23;--edge:#2b323b;--accent:#6fb1ff;--warn:#fdba74}}
            *{box-sizing:border-box}
            body{margin:0;background:var(--paper);color:var(--ink);\
            font:16px/1.5 system-ui,sans-serif}
            main{max-width:34rem;margin:0 auto;padding:1.25rem;overflow-wrap:anywhere}
            header{display:flex;align-items:center;gap:.75rem;margin:.5rem 0 1rem}
            header img{flex:none;height:3rem;max-width:40%;object-fit:contain}
            h1{font-size:1.5rem;margin:0}
            h2{font-size:1.1rem;margin:0 0 .5rem}
            section,dl,.notice,.announcement{background:var(--card);border:1px solid var(--edge);\
            border-radius:.75rem;padding:1rem;margin:0 0 1rem}
            dl{display:grid;grid-template-columns:max-content 1fr;gap:.35rem 1rem}
            dt{color:var(--soft)}
            dd{margin:0}
            progress{display:block;width:100%;accent-color:var(--accent)}
            svg{display:block;width:100%;max-width:18rem;margin:.75rem auto;border-radius:.5rem}
            .bars{max-width:none;margin-bottom:0;border-radius:0;border-bottom:1px solid var(--edge);fill:var(--accent)}
            .axis{display:flex;justify-content:space-between;margin-top:.25rem;font-size:.8rem;color:var(--soft)}
            .notice{font-weight:600;color:var(--warn)}
            .announcement{border-color:var(--accent)}
            .link code{display:block;direction:ltr;font-size:.8rem;user-select:all;\
            color:var(--soft)}
            .apps{display:flex;flex-wrap:wrap;gap:.5rem}
            .apps a{border:1px solid var(--edge);border-radius:.5rem;padding:.5rem .75rem}
            .own{align-items:center;margin:.5rem 0}
            .own a:first-child{flex:1;font-weight:600}
            .own a:last-child{border:0}
            nav{display:flex;flex-wrap:wrap;justify-content:flex-end;column-gap:1rem;font-size:.9rem}
            nav a{padding:.25rem 0}
            nav [aria-current]{color:var(--ink)}
            a{color:var(--accent);text-decoration:none}
            a:hover{text-decoration:underline}
            details{border-top:1px solid var(--edge)}
            summary{cursor:pointer;padding:.75rem 0}
            """;

    private PageStylesheet() {}
}
