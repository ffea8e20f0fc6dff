"""Words the warning that a plan brings back what was taken back, or that it is outdated."""

from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.causes import CANCELLATIONS, Cause
from countersign.i18n.language import ENGLISH, Language
from countersign.i18n.phrase import Phrase
from countersign.operations.model.change import Change, is_hidden
from countersign.operations.model.first_format import NEW_OBJECT
from countersign.operations.model.images import short_image
from countersign.operations.model.setback import OtherRevision, Setback, SetbackReason
from countersign.operations.objects.differences import unquoted
from countersign.operations.objects.secrets import contains_secret
from countersign.schema.notices import Notice
from countersign.schema.object_key import ObjectKey
from countersign.text.quoting import quoted
from countersign.text.suggestions import suggested
from countersign.view.changes.fields import field_name, short_value
from countersign.view.headline import is_only_planned

_LONGEST_VALUE = 60
_AGES = (
    (timedelta(days=1), Phrase("{count} day ago", "{count} days ago")),
    (timedelta(hours=1), Phrase("{count} hour ago", "{count} hours ago")),
    (timedelta(minutes=1), Phrase("{count} minute ago", "{count} minutes ago")),
)
_CAUSES: dict[str | None, Phrase] = {
    Cause.URL_WORSE: Phrase("the URL {name} failed"),
    Cause.METRIC_FAILED: Phrase("the metric check {name} failed"),
    Cause.UNHEALTHY: Phrase("{name} was unhealthy"),
    Cause.TIMEOUT: Phrase("{name} did not become ready in time"),
    Cause.TEST_FAILED: Phrase("a test failed"),
    Cause.WAIT_FAILED: Phrase("a check failed"),
    Cause.ACTION_FAILED: Phrase("its step on {name} failed"),
    **dict.fromkeys(CANCELLATIONS, Phrase("a user canceled it")),
}


def setback_notice(
    request: ApprovalRequest,
    setback: Setback,
    language: Language = ENGLISH,
    now: datetime | None = None,
) -> Notice:
    """Word a plan's warning, and for a ``rollout undo`` that has not run, where else it can go."""
    text, other = setback_text(setback, language, now), setback.other_revision
    if other is None or not is_only_planned(request):
        return Notice.of(setback.reason, text, setback.target)
    text = language.sentences((text, language.word(_offer(other))))
    command = _command(request, setback.target, other.number)
    return Notice.of(setback.reason, text, setback.target, command)


def setback_text(setback: Setback, language: Language, now: datetime | None) -> str:
    """Word a warning. Without ``now``, it states a time, for texts that are read later."""
    values = {
        "value": _value(setback.change, setback.target, language),
        "name": setback.request,
        "when": _when(setback.at, now, language),
    }
    return language.sentences(language.word(phrase.of(**values)) for phrase in _sentences(setback))


def _sentences(setback: Setback) -> list[Phrase]:
    if setback.is_outdated:
        return [
            Phrase("Outdated: overwrites {value}."),
            Phrase("That is from request {name}, which was proposed later and ran {when}."),
        ]
    history = Phrase("Request {name} was rolled back {when}.")
    if setback.reason == SetbackReason.UNDONE:
        history = Phrase("Request {name} was undone {when} by request {undo}.")
    elif setback.reason == SetbackReason.RETURNED:
        history = Phrase("Request {name} removed that with a rollout undo {when}.")
    elif cause := _cause(setback):
        history = Phrase("Request {name} was rolled back {when}, because {cause}.").of(cause=cause)
    comment = [Phrase("The reason given was “{text}”.").of(text=setback.comment)]
    return [
        Phrase("Brings back {value}."),
        history.of(undo=setback.undone_by),
        *(comment if setback.comment else ()),
    ]


def _cause(setback: Setback) -> Phrase | None:
    """Return why a request was rolled back; None if only that request's own result can say it."""
    if (phrase := _CAUSES.get(setback.cause)) is None:
        return None
    if setback.subject is None:
        return None if "{name}" in phrase.text else phrase
    is_check = setback.cause in (Cause.URL_WORSE, Cause.METRIC_FAILED)
    return phrase.of(
        name=setback.subject if is_check else ObjectKey.from_stored(setback.subject).name
    )


def _value(change: Change, target: ObjectKey, language: Language) -> Phrase | str:
    """Name what a change sets: ``image 1.2``, or ``the removal of memory limit``."""
    if change.field == NEW_OBJECT:
        return str(target)
    field, text = field_name(change.path, language=language), unquoted(change.after)
    if text is None:
        return Phrase("the removal of {field}").of(field=field)
    if change.is_image:
        return Phrase("image {image}").of(image=short_image(change.before, text))
    is_secret = is_hidden(text) or contains_secret(text, change.path)
    if is_secret or len(text) > _LONGEST_VALUE or "\n" in text:
        return Phrase("the change to {field}").of(field=field)
    return f"{field} = {short_value(text, language)}"


def _when(moment: datetime, now: datetime | None, language: Language) -> Phrase:
    if now is None:
        return Phrase("at {time}").of(time=language.time(moment))
    age = now - moment
    ages = (phrase.of(count=age // unit) for unit, phrase in _AGES if age >= unit)
    return next(ages, Phrase("just now"))


def _offer(other: OtherRevision) -> Phrase:
    if other.image is None:
        return Phrase("To return to revision {revision} instead").of(revision=other.number)
    image = short_image(other.image.before, other.image.after or "")
    return Phrase("To return to image {image} instead").of(image=image)


def _command(request: ApprovalRequest, target: ObjectKey, revision: int) -> str:
    (namespace, kind, name), own = target, request.metadata.namespace
    action = f"kubectl rollout undo {kind.lower()}/{name} --to-revision={revision}"
    action += "" if namespace == own else f" -n {namespace}"
    return suggested(f"propose {quoted(action)} -n {own}")
