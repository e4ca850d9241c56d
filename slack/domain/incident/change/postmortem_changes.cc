#include "slack/domain/incident/change/postmortem_changes.h"

#include <algorithm>
#include <set>

#include "crdt/base/injected_bugs.h"
#include "slack/base/markup/markup.h"
#include "slack/domain/incident/change/lifecycle.h"
#include "slack/domain/incident/model/postmortem_parts.h"

namespace slack::incident {
namespace {

void set_section(Draft& draft, const FieldId& id, const std::string& markup) {
  if (markup.size() > kMarkupBytesMax || shown_length(markup) > kPostmortemSectionCharsMax) {
    return draft.refuse({"The postmortem's " + id.subject +
                         " would be too long. Shorten it in the console, or link to the details."});
  }
  draft.mark_as_seen(id);
  draft.set(id, markup);
}

// Slack's code blocks can begin and end within a line. Markdown's cannot, and would then hide the
// first line of code and run to the end of the section.
std::string with_markdown_fences(std::string_view text) {
  constexpr std::string_view kFence = "```";
  std::string out;
  bool open = false;
  const auto add_fence = [&] {
    out.append(out.empty() || out.ends_with('\n') ? "" : "\n").append(kFence);
    open = !open;
  };
  for (std::size_t at = text.find(kFence); at != text.npos; at = text.find(kFence)) {
    out += text.substr(0, at);
    add_fence();
    text.remove_prefix(std::min(text.find_first_not_of('`', at), text.size()));
    if (!text.empty() && !text.starts_with('\n')) out += '\n';
  }
  out += text;
  if (open) add_fence();
  return out;
}

}  // namespace

void add_to_postmortem(Draft& draft, const AddToPostmortem& add) {
  if (!require_declared(draft)) return;
  const FieldId id = section_field(add.section);
  const std::string before = crdt::injected(crdt::Bug::kPostmortemVersionDropped)
                                 ? std::string(draft.field(id).value())
                                 : draft.value(id);
  set_section(draft, id, before + (before.empty() ? "" : "\n\n") + with_markdown_fences(add.text));
}

FieldVersion section_version(const crdt::Document& document, std::string_view section) {
  FieldVersion version;
  std::set<std::string_view> texts{""};
  for (const crdt::Leaf& leaf : document.at(section_field(section).path())) {
    if (version.size() < kDotsMax && texts.insert(leaf.value).second) version.push_back(leaf.dot);
  }
  return version;
}

void write_section(Draft& draft, std::string_view section, const std::string& markup,
                   const FieldVersion& seen) {
  if (!require_declared(draft)) return;
  const FieldId id = section_field(section);
  const crdt::Document::Siblings leaves = draft.document().at(id.path());
  // A retry or a merge on several peers stores one text several times.
  std::set<std::string_view> replaced{"", markup};
  for (const crdt::Leaf& leaf : leaves) {
    if (std::ranges::contains(seen, leaf.dot)) replaced.insert(leaf.value);
  }
  std::vector<crdt::Dot> unseen;
  for (const crdt::Leaf& leaf : leaves) {
    if (!replaced.contains(leaf.value)) unseen.push_back(leaf.dot);
  }
  // A partition can leave more versions than `seen` can name, so replacing some is always allowed.
  if (unseen.size() >= kDotsMax && unseen.size() == leaves.size()) {
    return draft.refuse({"The postmortem's " + id.subject +
                         " already has several other versions. Combine them first."});
  }
  set_section(draft, id, markup);
  for (const crdt::Dot& dot : unseen) draft.edit().keep(dot);
}

}  // namespace slack::incident
