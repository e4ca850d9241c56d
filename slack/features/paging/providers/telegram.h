// Sends messages through a Telegram bot, and takes the presses of their button.
#pragma once

#include "slack/features/paging/providers/http.h"

namespace slack::paging {

[[nodiscard]] Provider telegram_provider();

}  // namespace slack::paging
