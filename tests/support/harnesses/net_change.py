"""Reads the net change out of the view of a request."""

from countersign.view.request import view_of


def lines(request, **options):
    net = view_of(request, **options).net_change
    return [line.text for changed in net.objects for line in changed.lines]
