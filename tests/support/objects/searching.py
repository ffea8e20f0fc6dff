"""Searches entries that are in memory."""

from countersign.stores.search import best_ids


def search(entries, query):
    by_id = {each.id: each for each in entries}
    return [by_id[each] for each in best_ids(by_id.values(), query)]
