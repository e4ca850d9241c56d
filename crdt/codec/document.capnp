# The messages that crdt/ sends and stores. crdt/codec/codec.h encodes and validates them, and
# defines their limits.
#
# Existing fields never change their number or meaning. New fields are appended.
#
# Every message begins with `names`: sorted tables of the distinct replica ids and origins that it
# uses. The rest of the message refers to them by index. A dot is one word, with the index into
# `replicas` in its upper 16 bits and the counter in its lower 48. A list of dots is sorted and has
# no duplicates. A version vector is a list with the highest dot of each replica.
#
# Some names differ from those in C++: stamp is Origin, rank is the last-writer-wins timestamp,
# asker is Fragment::requester, and context is Fragment::version.

@0xc4d5a1b06fe23987;

using Cxx = import "/capnp/c++.capnp";
$Cxx.namespace("crdt::wire");

struct Stamp {
  requestHigh @0 :UInt64;
  requestLow @1 :UInt64;
  author @2 :Data;  # User input is Data, because Text would need a terminating zero.
}

struct Leaf {
  dot @0 :UInt64;
  rank @1 :Int64;   # Microseconds since the Unix epoch.
  stamp @2 :UInt32;  # An index into `stamps`.
  path @3 :Data;
  value @4 :Data;
}

struct Names {
  replicas @0 :List(UInt64);  # Never zero.
  stamps @1 :List(Stamp);     # Ordered by request, then author.
}

struct VersionVector {
  names @0 :Names;
  entries @1 :List(UInt64);
}

struct Delta {
  names @0 :Names;
  after @1 :List(UInt64);
  advance @2 :List(UInt64);
  written @3 :List(Leaf);
  killed @4 :List(UInt64);
}

struct Fragment {
  names @0 :Names;
  asker @1 :List(UInt64);
  context @2 :List(UInt64);
  fresh @3 :List(Leaf);
  kept @4 :List(UInt64);
}
