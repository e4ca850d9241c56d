// Opens modals and applies their submissions.
//
// A submission writes only the inputs that the user changed. If somebody else has changed one of
// those since the modal was drawn, nothing is written, and the modal stays open and says so.
#pragma once

#include "slack/workspace/chat/front/session.h"
#include "slack/workspace/view/forms.h"

namespace slack::chat {

// `quiet` leaves out the reply that says the modal is opening.
[[nodiscard]] Outcome open_form(Session& session, const OpenForm& form, bool quiet);

// Does the same for a modal that is already drawn.
[[nodiscard]] Outcome show_form(Session& session, const OpenForm& form, const nlohmann::json& view,
                                bool quiet);

[[nodiscard]] Outcome submit_form(Session& session, FormState state, const FormValues& values);

// Keeps the modal open, with `message` below its first input.
[[nodiscard]] Outcome form_error(const FormValues& values, std::string_view message);

}  // namespace slack::chat
