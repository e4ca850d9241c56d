#include "crdt/repository/keyspace.h"

#include "crdt/base/check.h"

namespace crdt::keyspace {
namespace {

constexpr std::size_t kDotBytes = 16;
constexpr std::string_view kMarkerPrefix = "h//";  // No group has two slashes.

Bytes join(char kind, BytesView body) {
  Bytes key;
  key.reserve(1 + body.size());
  key.push_back(kind);
  key += body;
  return key;
}

Bytes document_prefix(std::string_view key, char separator, std::string_view group) {
  Bytes row;
  row.reserve(2 + key.size() + group.size() + kDotBytes);
  row.push_back('d');
  row += key;
  row.push_back(separator);
  row += group;
  return row;
}

}  // namespace

bool valid_document_key(std::string_view key) {
  return !key.empty() && key.size() <= kDocumentKeyBytesMax && !key.contains('\0');
}

Bytes document_begin(std::string_view key) { return document_prefix(key, '\0', {}); }

Bytes document_header(std::string_view key) { return document_prefix(key, '\0', "h0//"); }

Bytes document_group(std::string_view key, std::string_view group) {
  CHECK(!group.empty());
  return document_prefix(key, '\0', group);
}

Bytes documents() { return "d"; }
Bytes document_marker(std::string_view key, const Dot& dot) {
  Bytes row = document_prefix(key, '\0', kMarkerPrefix);
  row.append(big_endian(dot.replica.value)).append(big_endian(dot.counter));
  return row;
}

bool is_marker(BytesView row) {
  const std::size_t end = row.find('\0');
  return end != BytesView::npos && row.substr(end + 1).starts_with(kMarkerPrefix);
}

bool is_marker_of(BytesView row, const Dot& dot) {
  const std::size_t begin = row.find('\0') + 1 + kMarkerPrefix.size();
  return is_marker(row) && row.size() == begin + kDotBytes &&
         from_big_endian(row.substr(begin, 8)) == dot.replica.value &&
         from_big_endian(row.substr(begin + 8)) == dot.counter;
}

Bytes documents_end() { return "e"; }
Bytes document_end(std::string_view key) { return document_prefix(key, '\1', {}); }
Bytes record(BytesView record_key) { return join('r', record_key); }
Bytes records() { return "r"; }
Bytes records_end() { return "s"; }
Bytes log(std::uint64_t seq) { return join('l', big_endian(seq)); }
Bytes log_end() { return "m"; }
Bytes cursor(BytesView peer) { return join('c', peer); }
Bytes feature_cursor(std::string_view feature) { return join('f', feature); }
Bytes local_rows(std::string_view owner) { return join('m', owner).append(1, '\0'); }
Bytes cursors_end() { return "d"; }
Bytes epoch(std::uint64_t ordinal, std::uint64_t first_seq, std::uint64_t epoch) {
  return join('u', big_endian(ordinal) + big_endian(first_seq) + big_endian(epoch));
}
Bytes epochs() { return "u"; }
Bytes epochs_end() { return "v"; }
Bytes catching_up() { return "k"; }
Bytes rollback_witness() { return "w"; }
Bytes validation_basis() { return "j"; }
Bytes digest_invalid() { return "q"; }
Bytes corruption_flag(std::string_view document) { return join('x', document); }
Bytes corruption_flags() { return "x"; }
Bytes corruption_flags_end() { return "y"; }

std::string_view document_of(BytesView row) {
  const BytesView tail = tail_of(row);
  return tail.substr(0, tail.find('\0'));
}

std::string_view group_of_row(BytesView row) {
  const std::size_t end = row.find('\0');
  return end == BytesView::npos ? BytesView{} : row.substr(end + 1);
}

bool is_backed_up(BytesView key) {
  static constexpr BytesView kKinds = "dlru";
  return !key.empty() && kKinds.find(key.front()) != BytesView::npos;
}

}  // namespace crdt::keyspace
