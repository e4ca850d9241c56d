#include "slack/incident/change/postmortem_changes.h"

#include <algorithm>

#include "crdt/base/planted.h"
#include "slack/incident/change/lifecycle.h"
#include "slack/incident/model/postmortem_parts.h"

namespace slack::incident {
namespace {

void set_section(Draft& draft, const FieldId& id, const std::string& markup) {
  if (markup.size() > kMarkupBytesMax) {
    return draft.refuse({"The postmortem's " + id.subject +
                         " would be too long. Shorten it in the console, or link to the details."});
  }
  draft.mark_as_seen(id);
  draft.set(id, markup);
}

}  // namespace

void add_to_postmortem(Draft& draft, const AddToPostmortem& add) {
  if (!require_declared(draft)) return;
  const FieldId id = section_field(add.section);
  const std::string before = crdt::planted(crdt::Bug::kPostmortemVersionDropped)
                                 ? std::string(draft.field(id).value())
                                 : draft.value(id);
  set_section(draft, id, before.empty() ? add.text : before + "\n\n" + add.text);
}

void write_section(Draft& draft, std::string_view section, const std::string& markup,
                   const FieldVersion& seen) {
  if (!require_declared(draft)) return;
  const FieldId id = section_field(section);
  std::vector<crdt::Dot> unseen;
  for (const crdt::Leaf& leaf : draft.document().at(id.path())) {
    if (std::ranges::count(seen, leaf.dot) == 0 && leaf.value != markup) unseen.push_back(leaf.dot);
  }
  if (unseen.size() >= kDotsMax) {
    return draft.refuse({"The postmortem's " + id.subject +
                         " already has several other versions. Combine them first."});
  }
  set_section(draft, id, markup);
  for (const crdt::Dot& dot : unseen) draft.edit().keep(dot);
}

}  // namespace slack::incident
