#include "slack/base/markup/markup.h"

#include <algorithm>
#include <vector>

#include "crdt/base/check.h"
#include "slack/base/ids/person_id.h"
#include "slack/base/ids/slack_id.h"
#include "slack/base/markup/mrkdwn.h"
#include "slack/base/text/ascii.h"
#include "slack/base/text/utf8.h"

namespace slack {
namespace markup_detail {
namespace {

// A run of text, or one "<target|label>".
struct Piece {
  enum class Kind { kText, kMention, kLink, kOther };

  Kind kind = Kind::kText;
  std::string_view raw;
  std::string_view target{};
  std::string_view label{};
  std::string_view id{};  // Of a mention.
};

std::size_t scheme_bytes(std::string_view target) {
  for (const std::string_view scheme : {"https://", "http://", "mailto:", "tel:"}) {
    if (to_lower(target.substr(0, scheme.size())) == scheme) return scheme.size();
  }
  return 0;
}

std::string_view mentioned_id(std::string_view target) {
  std::string_view id;
  if (target.starts_with('@') || target.starts_with('#')) id = target.substr(1);
  if (target.starts_with(kGroupPrefix) && target.substr(kGroupPrefix.size()).starts_with('S')) {
    id = target.substr(kGroupPrefix.size());
  }
  const bool valid = id.size() <= kSlackIdCharsMax && std::all_of(id.begin(), id.end(), [](char c) {
                       return is_upper(c) || is_digit(c);
                     });
  return valid ? id : std::string_view{};
}

bool is_control_point(const CodePoint& point) {
  return point.value < 0x20 || (point.value >= 0x7F && point.value < 0xA0);
}

// The length of the prefix of `text` that can be part of a link's target.
std::size_t address_bytes(std::string_view text) {
  std::size_t at = 0;
  while (at < text.size()) {
    const CodePoint point = first_code_point(text.substr(at));
    if (is_control_point(point) || std::string_view(" <>|").contains(text[at])) break;
    at += point.bytes;
  }
  return at;
}

// Removes the first piece from `text`. REQUIRES a non-empty text.
Piece take_piece(std::string_view& text) {
  const std::string_view run = text.substr(0, text.find('<', 1));
  const std::size_t close = run.front() == '<' ? run.find('>') : run.npos;
  const bool bracketed = close != run.npos;
  Piece piece{.raw = bracketed ? run.substr(0, close + 1) : run};
  text.remove_prefix(piece.raw.size());
  if (!bracketed) return piece;
  const std::string_view inside = piece.raw.substr(1, close - 1);
  piece.target = inside.substr(0, inside.find('|'));
  piece.label = inside.substr(std::min(piece.target.size() + 1, inside.size()));
  piece.id = mentioned_id(piece.target);
  if (!piece.id.empty()) {
    piece.kind = Piece::Kind::kMention;
  } else if (scheme_bytes(piece.target) > 0 && address_bytes(piece.target) == piece.target.size()) {
    piece.kind = Piece::Kind::kLink;
  } else if (inside.starts_with('!') || piece.target.contains("://")) {
    piece.kind = Piece::Kind::kOther;
  }
  return piece;
}

// The length of the entity or code point at the front of a non-empty `text`.
std::size_t character_bytes(std::string_view text) {
  if (text.front() != '&') return first_code_point(text).bytes;
  for (const std::string_view entity : {"&amp;", "&lt;", "&gt;"}) {
    if (text.starts_with(entity)) return entity.size();
  }
  return 1;
}

// Appends escaped text, repairing whatever markup does not allow.
void append_repaired(std::string& out, std::string_view text, char line_break) {
  const auto special = [](char c) {
    const auto byte = static_cast<unsigned char>(c);
    return byte < 0x20 || byte >= 0x7F || c == '&' || c == '<' || c == '>';
  };
  while (true) {
    const auto plain = std::find_if(text.begin(), text.end(), special) - text.begin();
    out += text.substr(0, static_cast<std::size_t>(plain));
    text.remove_prefix(static_cast<std::size_t>(plain));
    if (text.empty()) return;
    if (text.starts_with("\r\n")) text.remove_prefix(1);
    const CodePoint point = first_code_point(text);
    const std::string_view character = text.substr(0, character_bytes(text));
    if (!point.valid) {
      out += kReplacement;
    } else if (is_control_point(point)) {
      out += point.value == '\n' ? line_break : ' ';
    } else if (character.size() == 1) {
      append_escaped(out, character);
    } else {
      out += character;
    }
    text.remove_prefix(character.size());
  }
}

// The escaped text that Slack shows for a piece.
std::string shown_text(const Piece& piece) {
  if (piece.kind == Piece::Kind::kText) return std::string(piece.raw);
  if (piece.kind != Piece::Kind::kLink) return escape(plain_text(piece.raw));
  return std::string(piece.label.empty() ? piece.target : piece.label);
}

// The characters that shorten() may still use.
struct Room {
  std::size_t shown;
  std::size_t chars;

  bool take(std::size_t shown_used, std::size_t chars_used) {
    if (shown_used > shown || chars_used > chars) return false;
    shown -= shown_used;
    chars -= chars_used;
    return true;
  }
};

// Appends as much escaped text as fits. Returns whether all of it did.
bool append_text_within(std::string& out, std::string_view text, Room& room) {
  std::size_t at = 0;
  while (at < text.size()) {
    const std::size_t bytes = character_bytes(text.substr(at));
    if (!room.take(1, text[at] == '&' ? bytes : 1)) break;
    at += bytes;
  }
  out += text.substr(0, at);
  return at == text.size();
}

bool append_piece_within(std::string& out, const Piece& piece, Room& room) {
  if (piece.kind == Piece::Kind::kText) return append_text_within(out, piece.raw, room);
  const std::string label = shown_text(piece);
  const std::size_t shown = utf8_length(unescape(label));
  if (room.take(shown, utf8_length(piece.raw))) {
    out += piece.raw;
    return true;
  }
  if (piece.kind != Piece::Kind::kLink) return false;
  // A link with a shortened label still works.
  const std::size_t frame = utf8_length(piece.target) + std::string_view("<|>").size();
  if (shown > room.shown && frame < room.chars) {
    Room inside{room.shown, room.chars - frame};
    std::string cut;
    append_text_within(cut, label, inside);
    if (!cut.empty()) out.append("<").append(piece.target).append("|").append(cut).append(">");
    return false;
  }
  return append_text_within(out, label, room);
}

bool append_within(std::string& out, std::string_view markup, Room room) {
  while (!markup.empty()) {
    if (!append_piece_within(out, take_piece(markup), room)) return false;
  }
  return true;
}

bool is_word_byte(char c) { return is_letter(c) || is_digit(c) || c == '_'; }

// Markup for the first `bytes` of a plain text.
struct Replacement {
  std::size_t bytes = 0;
  std::string markup{};
};

Replacement id_at_front(std::string_view plain) {
  if (plain.front() != '@' && plain.front() != '#') return {};
  const std::string id(plain.begin() + 1,
                       std::find_if_not(plain.begin() + 1, plain.end(), is_word_byte));
  if (!looks_like_id(id, plain.front() == '@' ? "UWS" : "CG")) return {};
  const std::string_view prefix = id.front() == 'S' ? kGroupPrefix : plain.substr(0, 1);
  return {id.size() + 1, std::string("<").append(prefix).append(id).append(">")};
}

Replacement address_at_front(std::string_view plain) {
  if (!plain.starts_with("http://") && !plain.starts_with("https://")) return {};
  std::string_view url = plain.substr(0, address_bytes(plain));
  // Punctuation at the end belongs to the sentence, unless it closes a parenthesis of the address.
  const bool opens = url.contains('(');
  url = url.substr(0, url.find_last_not_of(opens ? ".,;:!?'\"*`" : ".,;:!?'\"*`)") + 1);
  if (url.size() <= scheme_bytes(url)) return {};
  return {url.size(), '<' + escape(url) + '>'};
}

struct KnownReference {
  std::string readable;
  std::string_view raw;
  bool used = false;
};

// Prefers the longest match. Each reference is restored at most once, and references that read
// the same are restored in their order.
Replacement known_at_front(std::string_view plain, std::vector<KnownReference>& known) {
  KnownReference* best = nullptr;
  for (KnownReference& reference : known) {
    const std::size_t size = reference.readable.size();
    if (reference.used || !plain.starts_with(reference.readable)) continue;
    // "@ann" is not the start of "@anna" or "@ann.lee".
    std::string_view after = plain.substr(size);
    if (!after.empty() && std::string_view(".-/?").contains(after[0])) after.remove_prefix(1);
    if (!after.empty() && is_word_byte(after[0]) && is_word_byte(plain[size - 1])) continue;
    if (best == nullptr || size > best->readable.size()) best = &reference;
  }
  if (best == nullptr) return {};
  best->used = true;
  return {best->readable.size(), std::string(best->raw)};
}

std::string named_text(const Piece& piece, const NameOf& name_of) {
  const std::string name = piece.kind == Piece::Kind::kMention && name_of ? name_of(piece.id) : "";
  if (name.empty()) return plain_text(piece.raw);
  return (piece.target.starts_with('#') ? "#" : "@") + plain_text(escape(name));
}

// Whether the text ends within code or a quotation, which are a user's own words.
bool ends_in_quotation(std::string_view text) {
  const std::size_t open = text.rfind("“");
  return std::ranges::count(text, '`') % 2 == 1 ||
         (open != text.npos && text.find("”", open) == text.npos);
}

// A person without a Slack account is mentioned as "@handle".
std::string with_names_for_handles(std::string text, const NameOf& name_of) {
  for (std::size_t at = 0; (at = text.find('@', at)) != text.npos; ++at) {
    std::string handle = text.substr(at + 1, text.find_first_of(" ,:;)?*", at) - at - 1);
    if (handle.ends_with('.')) handle.pop_back();
    const std::string id = PersonId::of_handle(handle);
    if ((at > 0 && text[at - 1] != ' ') || !is_slack_id(id) ||
        ends_in_quotation(std::string_view(text).substr(0, at)))
      continue;
    const std::string name = plain_text(escape(name_of(id)));
    if (name.empty() || name == handle) continue;
    text.replace(at, handle.size() + 1, name);
    at += name.size() - 1;
  }
  return text;
}

// Writes a person's name without its "@".
std::string prose_text(const Piece& piece, const NameOf& name_of) {
  std::string text = named_text(piece, name_of);
  if (!name_of) return text;
  if (piece.kind == Piece::Kind::kText) return with_names_for_handles(std::move(text), name_of);
  const bool is_named = piece.kind == Piece::Kind::kMention && piece.target.starts_with('@') &&
                        !name_of(piece.id).empty();
  return is_named ? text.substr(1) : text;
}

// Slack's rule: the asterisks stand at the edges of words, and touch the text between them.
std::string prose_without_bold(std::string_view markup, const NameOf& name_of) {
  std::string line(markup);
  for (std::size_t open = 0; (open = line.find('*', open)) != line.npos; ++open) {
    const std::size_t close = line.find('*', open + 1);
    if (close == line.npos) break;
    const bool is_bold = close > open + 1 && (open == 0 || line[open - 1] == ' ') &&
                         line[open + 1] != ' ' && line[close - 1] != ' ' &&
                         (close + 1 == line.size() || !is_word_byte(line[close + 1]));
    if (is_bold) line.erase(close, 1).erase(open, 1);
  }
  return to_prose(line, name_of);
}

void append_markdown_text(std::string& out, std::string_view plain) {
  const auto alphanumeric = [&](std::size_t i) {
    return i < plain.size() && (is_letter(plain[i]) || is_digit(plain[i]));
  };
  for (std::size_t i = 0; i < plain.size(); ++i) {
    const char c = plain[i];
    if (c == ' ' && out.empty()) continue;
    const bool ends_list_number = (c == '.' || c == ')') && !out.empty() && !alphanumeric(i + 1) &&
                                  std::all_of(out.begin(), out.end(), is_digit);
    const bool acts = std::string_view("\\`*[]<>|~&$").contains(c) || ends_list_number ||
                      (c == '_' && !(i > 0 && alphanumeric(i - 1) && alphanumeric(i + 1))) ||
                      (c == '#' && !alphanumeric(i + 1)) ||
                      (out.empty() && (c == '-' || c == '+' || c == '='));
    if (acts) out += '\\';
    out += c;
  }
}

void append_markdown_link(std::string& out, const Piece& link) {
  if (out.ends_with('!')) out.insert(out.size() - 1, "\\");  // "![" would start an image.
  out += '[';
  append_markdown_text(out, plain_text(shown_text(link)));
  out += "](";
  const std::string url = unescape(link.target);
  const bool may_hold_entity = url.contains(';');
  for (const char c : url) {
    if (std::string_view("()<>\\`\"").contains(c)) {
      constexpr std::string_view kHex = "0123456789ABCDEF";
      const auto byte = static_cast<unsigned char>(c);
      out.append({'%', kHex[byte / 16], kHex[byte % 16]});
    } else if (c == '&' && may_hold_entity) {
      out += "&amp;";
    } else {
      out += c;
    }
  }
  out += ')';
}

std::string markdown_line(std::string_view markup, const NameOf& name_of) {
  std::string out;
  while (!markup.empty()) {
    const Piece piece = take_piece(markup);
    if (piece.kind == Piece::Kind::kLink) {
      append_markdown_link(out, piece);
    } else {
      append_markdown_text(out, prose_text(piece, name_of));
    }
  }
  out.erase(out.find_last_not_of(' ') + 1);  // Two trailing spaces would be a line break.
  return out;
}

std::string convert_lines(std::string_view markup, const NameOf& name_of,
                          std::string (*convert)(std::string_view, const NameOf&),
                          std::string_view line_break) {
  std::string out;
  for (;; out += line_break) {
    const std::size_t end = markup.find('\n');
    out += convert(markup.substr(0, end), name_of);
    if (end == std::string_view::npos) return out;
    markup.remove_prefix(end + 1);
  }
}

}  // namespace
}  // namespace markup_detail

std::string to_markup(std::string_view wire) {
  using namespace markup_detail;
  std::string out;
  out.reserve(wire.size());
  while (!wire.empty()) {
    const Piece piece = take_piece(wire);
    if (piece.kind == Piece::Kind::kText) {
      append_repaired(out, piece.raw, '\n');
    } else if (piece.kind == Piece::Kind::kOther) {
      append_escaped(out, plain_text(piece.raw));
    } else {
      out += '<';
      append_repaired(out, piece.raw.substr(1, piece.raw.size() - 2), ' ');
      out += '>';
    }
  }
  return out;
}

std::string markup_from_plain(std::string_view plain, std::string_view previous,
                              const NameOf& name_of) {
  using namespace markup_detail;
  std::vector<KnownReference> known;
  while (!previous.empty()) {
    const Piece piece = take_piece(previous);
    if (piece.kind == Piece::Kind::kText) continue;
    known.push_back({name_of ? named_text(piece, name_of) : plain_text(piece.raw), piece.raw});
  }
  std::string wire;
  for (std::size_t at = 0; at < plain.size();) {
    const std::string_view rest = plain.substr(at);
    Replacement found;
    if (at == 0 || !(is_letter(plain[at - 1]) || is_digit(plain[at - 1]))) {
      found = known_at_front(rest, known);
      if (found.bytes == 0) found = id_at_front(rest);
      if (Replacement address = address_at_front(rest); address.bytes > found.bytes) {
        found = std::move(address);
      }
    }
    if (found.bytes == 0) found = {1, escape(rest.substr(0, 1))};
    wire += found.markup;
    at += found.bytes;
  }
  return to_markup(wire);
}

std::size_t shown_length(std::string_view markup) {
  using namespace markup_detail;
  std::size_t length = 0;
  while (!markup.empty()) length += utf8_length(unescape(shown_text(take_piece(markup))));
  return length;
}

std::string shorten(std::string_view markup, std::size_t shown_max, std::size_t chars_max) {
  using namespace markup_detail;
  CHECK(shown_max >= 1 && chars_max >= 1);
  if (markup.size() <= std::min(shown_max, chars_max)) return std::string(markup);
  std::string out;
  if (append_within(out, markup, {shown_max, chars_max})) return out;
  out.clear();
  append_within(out, markup, {shown_max - 1, chars_max - 1});
  return out + "…";
}

std::string to_markdown(std::string_view markup, const NameOf& name_of) {
  return markup_detail::convert_lines(markup, name_of, markup_detail::markdown_line, "<br>");
}

std::string to_prose(std::string_view markup, const NameOf& name_of) {
  using namespace markup_detail;
  std::string out;
  while (!markup.empty()) out += prose_text(take_piece(markup), name_of);
  return out;
}

std::string to_prose_lines(std::string_view markup, const NameOf& name_of) {
  return markup_detail::convert_lines(markup, name_of, to_prose, "\n");
}

std::string to_plain_reply(std::string_view markup, const NameOf& name_of) {
  return markup_detail::convert_lines(markup, name_of, markup_detail::prose_without_bold, "\n");
}

std::string to_named_lines(std::string_view markup, const NameOf& name_of) {
  return markup_detail::convert_lines(markup, name_of, to_named_text, "\n");
}

std::string to_named_text(std::string_view markup, const NameOf& name_of) {
  using namespace markup_detail;
  std::string out;
  while (!markup.empty()) out += named_text(take_piece(markup), name_of);
  return out;
}

}  // namespace slack
