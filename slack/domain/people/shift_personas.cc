#include "slack/domain/people/shift_personas.h"

#include "crdt/document/path.h"

namespace slack::users {
namespace {

constexpr std::string_view kShiftPersonasPath = "shift";

}  // namespace

std::string shift_persona_in(const crdt::Document& person) {
  std::string emoji;
  crdt::for_each_below(person, kShiftPersonasPath, [&](const auto& path, auto, auto) {
    if (emoji.empty()) emoji = person.winner(path)->value;
  });
  return emoji;
}

void write_shift_persona(crdt::Edit& edit, const std::string& schedule, const std::string& emoji) {
  const std::string path = crdt::child_path(kShiftPersonasPath, schedule);
  const crdt::Leaf* stored = edit.document().winner(path);
  if (stored == nullptr ? emoji.empty() : stored->value == emoji) return;
  emoji.empty() ? edit.remove(path) : edit.write(path, emoji);
}

}  // namespace slack::users
