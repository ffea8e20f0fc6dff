"""Why a change has not taken effect, and what to do. Nothing here changes an outcome."""
