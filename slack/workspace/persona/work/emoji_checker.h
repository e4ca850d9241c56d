// Marks the pairs whose emoji does not exist, so that every peer can show the warning.
//
// A mark is renewed every few minutes, and removed as soon as Slack cannot confirm it.
#pragma once

#include "slack/workspace/persona/model/emoji_catalog.h"
#include "slack/workspace/persona/work/turn.h"

namespace slack::persona {

void check_emoji(Workbench& bench, EmojiCatalog& catalog, const PersonaTurn& turn);

}  // namespace slack::persona
