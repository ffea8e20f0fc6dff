// Ranks search results. Without this, decisions and the changelog come before the guides.
var Scorer = {
  score: ([page, , , , score]) => {
    if (page.endsWith("guides/troubleshooting")) return score + 5;
    if (/guides|getting-started/.test(page)) return score + 4;
    if (/contributing|CHANGELOG|CONTRIBUTING|benchmarks|zh-TW/.test(page)) return score - 15;
    return score;
  },
  // The rest are Sphinx's defaults.
  objNameMatch: 11,
  objPartialMatch: 6,
  objPrio: { 0: 15, 1: 5, 2: -5 },
  objPrioDefault: 0,
  title: 15,
  partialTitle: 7,
  term: 5,
  partialTerm: 2,
};
