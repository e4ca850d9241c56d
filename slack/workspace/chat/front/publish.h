// `/ir publish` and `/ir unpublish`. Both show a preview, and only its button changes the page.
#pragma once

#include "slack/workspace/chat/front/session.h"
#include "slack/workspace/view/forms.h"

namespace slack::chat {

// `quiet` is as for open_form().
[[nodiscard]] Outcome run_publish(Session& session, const Publish& command, bool quiet);

// Publishes only if the modal shows a preview of exactly these values.
[[nodiscard]] Outcome submit_publication(Session& session, FormState state,
                                         const FormValues& values);

}  // namespace slack::chat
