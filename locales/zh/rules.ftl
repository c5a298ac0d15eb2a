### The rules of Raft and KRaft.
